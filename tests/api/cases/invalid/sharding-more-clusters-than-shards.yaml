# `clusters` must not be greater than `logicalShards`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {sharding: {logicalShards: 2, clusters: 3}}
