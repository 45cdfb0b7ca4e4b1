# `loadBalancer.healthPath` may not be under `bucket.path`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {}
  loadBalancer: {algorithm: RoundRobin, healthPath: /uploads/health}
