# `value` of this setting must be a whole number of at most 9 digits
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cache: {parameters: [{name: timeout, value: 5m}]}
