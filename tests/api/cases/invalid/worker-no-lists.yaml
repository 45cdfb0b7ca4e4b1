# `lists` must name at least one Redis list
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cache: {}
  workers: [{name: mailer, redis: {lists: []}}]
