# must be the beginning of a path without a wildcard
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  resilience: {rateLimits: [{path: /api/*, requests: 5}]}
