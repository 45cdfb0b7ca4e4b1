apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {publicPrefixes: [media/, site/logos/], publicEndpoint: true}
  cdn: {paths: [{match: /uploads/*, ttlSeconds: 3600}]}
