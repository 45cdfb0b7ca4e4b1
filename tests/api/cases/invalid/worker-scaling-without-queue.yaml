# `scaling` follows the backlog of a queue
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: mailer, scaling: {maxReplicas: 3}}]
