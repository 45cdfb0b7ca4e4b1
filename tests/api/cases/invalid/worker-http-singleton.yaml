# `http` may not be set together with `queue`, `redis` or `singleton`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: a, singleton: true, http: {port: 4000}}]
