# one cluster must remain for the other shards
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {sharding: {logicalShards: 4, placement: [{shard: 1, cluster: 0, dedicated: true}]}}
