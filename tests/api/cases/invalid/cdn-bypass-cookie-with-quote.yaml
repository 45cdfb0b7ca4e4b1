# must be names of cookies
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cdn: {paths: [{match: /a, ttlSeconds: 5, bypassCookies: ['a"b']}]}
