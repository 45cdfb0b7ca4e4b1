apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {sharding: {logicalShards: 4, clusters: 2}, backup: {}, upgradeTo: 18}
