# may only be set for responses that visitors share
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cdn: {paths: [{match: /a, ttlSeconds: 5, compress: true, cacheKey: {headers: [cookie]}}]}
