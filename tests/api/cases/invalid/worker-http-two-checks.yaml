# `http.healthPath` may not be set together with `health.command`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: a, health: {port: 4001}, http: {port: 4000, healthPath: /up}}]
