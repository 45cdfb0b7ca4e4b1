# must be a path such as /api/v1/streaming
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: a, http: {port: 4000, path: /chat/}}]
