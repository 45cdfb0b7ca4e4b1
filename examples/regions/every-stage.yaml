# All eleven stages in one application. This is the manifest of east; in west, change `geo.region`, `sourceRanges` and `zones`.
#
#   kubectl --context east apply -f every-stage.yaml
#   kubectl --context east wait --for=condition=Ready scalableapp/shop --timeout=15m
#   kubectl scalableapp region secret shop --context east | kubectl --context west apply -f -
#   kubectl --context west apply -f WEST.yaml
#   kubectl scalableapp shards split shop --yes --context east
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
spec:
  zones: [{name: z1}, {name: z2}, {name: z3}]
  web:
    image: shop:1
    resources:
      requests: {cpu: 100m, memory: 32Mi}
      limits: {memory: 128Mi}
    autoscaling: {minReplicas: 3, maxReplicas: 15}
    canary: {seconds: 30}                 # the primary region tests each release, and the other follows its verdict
  loadBalancer:
    algorithm: LeastConnections
    exposure: Ingress
    host: shop.example.com
  cdn:
    replicasPerZone: 1
    paths: [{match: "/static/*", ttlSeconds: 86400}]
  database:
    replicas: 1
    backup: {}
    tls: {required: true}
    pooler: {mode: Transaction}   # erases session state after each transaction
    sharding:
      logicalShards: 4
      clusters: 2
      tables:
        - {name: customers, key: id}
        - {name: orders, key: customer, uniqueWithinShard: [orders_pkey]}  # an order's key begins with its customer
        - {name: outbox, key: customer}
  migration:
    command: [shop, migrate]
    guard: {}
  cache: {purpose: CacheAndSession}
  queue:
    queues: [{name: orders}]
  workers:
    - {name: orders, queue: orders, args: [worker]}
  monitoring: {exporters: true, requestLogs: true}
  geo:
    region: east
    regions:
      - name: east
        web: https://east.shop.example.com
        database: db0.east.example.com:5432
        clusters: ["db1.east.example.com:5432"]
      - name: west
        web: https://west.shop.example.com
        database: db0.west.example.com:5432
        clusters: ["db1.west.example.com:5432"]
    primary: {region: east, term: 1}
    service:
      type: LoadBalancer                  # one for each cluster
      sourceRanges: [198.51.100.0/24]     # the other region's outgoing addresses
