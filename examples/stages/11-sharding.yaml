# Stage 11: sharding.
#
# Limit it removes: one primary takes every write. Now customers and their orders are in 6 shards on 2 clusters, and more clusters
#                   can be added while the shop serves. Products stay in the database `app`.
# Duty it brings:   the application picks the shard. No join, foreign key or transaction spans two of them (docs/sharding.md).
# Before:           10-logs-metrics-automation.yaml. Apply this file over it: the migration prepares the tables, and the pods are
#                   replaced. No data moves until the split.
#
#   kubectl apply -f 11-sharding.yaml
#   kubectl wait --for=condition=Ready scalableapp/shop --timeout=10m
#   kubectl scalableapp shards check shop
#   kubectl scalableapp shards split shop --yes
#   kubectl scalableapp shards shop
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
  labels:
    scalableapp.dev/chaos: allowed        # without it no experiment touches the shop
spec:
  zones:
    - {name: z1, weight: 100}
    - {name: z2, weight: 100}
    - {name: z3, weight: 50}
  web:
    image: shop:1
    resources:
      requests: {cpu: 100m, memory: 32Mi}
      limits: {memory: 128Mi}
    autoscaling: {minReplicas: 5, maxReplicas: 15, targetCPUUtilizationPercent: 70}
    ports: [{name: metrics, port: 9090}]  # orders, revenue and active users, for Prometheus
    env: [{name: METRICS_PORT, value: "9090"}]
    health: {path: /healthz, startupSeconds: 60}
    canary: {seconds: 30}                 # a quarter of the visitors try each release; the default is 300 s
    drainSeconds: 5
    overrides:
      podTemplatePatch: >-
        {"spec": {"containers": [{"name": "web", "env": [{"name": "ZONE", "valueFrom": {"fieldRef":
        {"fieldPath": "metadata.labels['scalableapp.dev/zone']"}}}]}]}}
  loadBalancer:
    algorithm: WeightedRoundRobin
  resilience:
    timeoutSeconds: 10
    circuitBreaker: {}
    bulkhead: {maxConcurrentRequests: 200}
    retry: {}
    degradation:
      staticResponse: {body: "The shop is busy, please come back in a moment."}
  database:
    replicas: 2
    parameters:                           # slow statements and lock waits go to the members' logs
      - {name: max_connections, value: "300"}
      - {name: log_min_duration_statement, value: 250ms}
      - {name: log_lock_waits, value: "on"}
    sharding:
      logicalShards: 6                    # fixed for good; choose more, such as 24 or 48, for room to grow
      clusters: 2                         # change it, and shards move
      replicas: 1
      tables:
        - {name: customers, key: id}
        - {name: orders, key: customer, uniqueWithinShard: [orders_pkey]}  # an order's key begins with its customer
        - {name: outbox, key: customer}
  migration:
    command: [shop, migrate]
    guard: {}                             # it may neither block nor break the running release
  cache:
    purpose: CacheAndSession
    memoryMiB: 128
    ttlSeconds: 60
  cdn:
    replicasPerZone: 1
    cacheSizeMiB: 256
    paths:
      - {match: "/static/*", ttlSeconds: 86400, clientTTLSeconds: 60}
      - {match: /, ttlSeconds: 5, cacheKey: {query: []}}
    staleIfErrorSeconds: 3600
    staleWhileRevalidateSeconds: 30
  queue:
    queues:
      - name: orders
  monitoring:
    exporters: true                       # metrics of database and cache
    requestLogs: true                     # X-Request-Id, and a JSON line for each request
  workers:
    - name: orders
      queue: orders
      args: [worker]
      env: [{name: HANDLING_MILLISECONDS, value: "200"}]
      resources:
        requests: {cpu: 50m, memory: 32Mi}
        limits: {memory: 128Mi}
      scaling:
        minReplicas: 1
        maxReplicas: 10
        messagesPerWorker: 200
        drainTargetSeconds: 60
---
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosSchedule
metadata:
  name: shop-daily
spec:
  schedule: 0 11 * * MON-FRI              # UTC; choose a time when people are at work
  cooldownSeconds: 3600                   # only when the shop has been Ready for an hour
  experiment:
    app: shop
    fault: {type: PodKill}
    load: {requestsPerSecond: 50}
    expectations: {maxErrorSeconds: 5, webErrorPercent: 1, redundancyRestoredSeconds: 60}
