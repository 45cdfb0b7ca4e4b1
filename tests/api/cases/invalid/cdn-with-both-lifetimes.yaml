# a path must have either `ttlSeconds` or `ttlFromOrigin: true`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cdn: {paths: [{match: /a, ttlSeconds: 5, ttlFromOrigin: true}]}
