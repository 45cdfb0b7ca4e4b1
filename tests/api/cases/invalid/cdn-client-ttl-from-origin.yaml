# `clientTTLSeconds` may not be set with `ttlFromOrigin`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cdn: {paths: [{match: /a, clientTTLSeconds: 5, ttlFromOrigin: true}]}
