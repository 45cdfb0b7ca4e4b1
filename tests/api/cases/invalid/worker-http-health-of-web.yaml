# a worker's `http` may not take `web.health.path`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: a, http: {port: 4000, path: /healthz}}]
