# `path` must begin with '/' and needs `port`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: mailer, health: {path: /up}}]
