apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cache: {purpose: Session}
  workers: [{name: mailer, redis: {lists: ["bull:mail:wait"]}, scaling: {maxReplicas: 3}}]
