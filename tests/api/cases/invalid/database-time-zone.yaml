# `timezone` must name a time zone
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {parameters: [{name: timezone, value: "Central European"}]}
