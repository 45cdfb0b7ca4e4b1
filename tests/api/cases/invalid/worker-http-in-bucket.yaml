# a worker's `http.path` may not be under `bucket.path`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {}
  workers: [{name: a, http: {port: 4000, path: /uploads/small}}]
