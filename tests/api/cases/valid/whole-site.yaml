apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  fsGroup: 999
  allowRoot: true
  libpqTimeouts: true
  loadBalancer: {trustedProxies: 2, replicas: 3}
  resilience:
    rateLimits: [{path: /login, methods: [POST], requests: 10, perSeconds: 60}]
  cdn:
    paths: [{match: /*, ttlFromOrigin: true, bypassCookies: [sessionid, wordpress_logged_in_*], compress: true}]
