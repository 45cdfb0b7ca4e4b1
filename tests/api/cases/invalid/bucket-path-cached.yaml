# `cdn.paths` may not cache `bucket.path`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {}
  cdn: {paths: [{match: "/uploads/*", ttlSeconds: 60}]}
