# `replicas` of a `singleton` must be 0 or 1
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: beat, singleton: true, replicas: 2}]
