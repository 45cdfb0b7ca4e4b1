apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  copy: {expiresAt: "2099-01-31T09:30:00Z", mask: [bin/mask], streamed: true}
  database: {replicas: 0}
