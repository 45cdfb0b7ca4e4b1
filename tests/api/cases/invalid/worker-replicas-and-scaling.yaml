# `scaling` may not be set together with `replicas` or `singleton`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: mailer, replicas: 2, scaling: {mode: External}}]
