apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  migration: {command: [bin/migrate], shards: Once}
  database:
    databases: [{name: billing, cluster: 1}]
    sharding:
      logicalShards: 24
      clusters: 3
      tables: [{name: sales.orders, key: customer_id, uniqueWithinShard: [orders_code_key]}]
      copiedTables: [countries]
      placement: [{shard: 7, cluster: 2, dedicated: true}, {shard: 8, cluster: 1}, {shard: 9, cluster: 1}]
