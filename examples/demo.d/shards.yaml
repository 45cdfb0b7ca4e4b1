# What stage 11 adds to the shop, as a merge patch. The further clusters have no standbys, so that two cores can carry them.
spec:
  database:
    sharding:
      logicalShards: 6
      clusters: 2
      replicas: 0
      tables: [{name: customers, key: id}, {name: orders, key: customer, uniqueWithinShard: [orders_pkey]}, {name: outbox, key: customer}]
  migration: {command: [shop, migrate], guard: {}}
