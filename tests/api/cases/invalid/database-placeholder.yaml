# `value` must not contain control characters or `$`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {parameters: [{name: work_mem, value: "${password:superuser}"}]}
