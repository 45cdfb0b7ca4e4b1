# `roles` and `databases` must not share a name
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {roles: [{name: billing}], databases: [{name: billing}]}
