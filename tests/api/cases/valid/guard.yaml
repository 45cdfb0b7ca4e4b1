apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:2"}
  database: {}
  migration: {command: [bin/migrate], guard: {maxBlockSeconds: 3600, accept: "shop:2"}}
