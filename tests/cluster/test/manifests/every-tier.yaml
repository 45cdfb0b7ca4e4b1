# Every tier, with two or more members wherever they talk to each other.
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
  labels: {scalableapp.dev/chaos: allowed}
spec:
  web:
    image: shop:1
    replicas: 2
    resources: &small {requests: {cpu: 100m, memory: 32Mi}}
  loadBalancer: {algorithm: LeastConnections}
  cdn: {paths: [{match: "/static/*", ttlSeconds: 60}]}
  database:
    pooler: {mode: Transaction}
    backup: {}
  migration: {command: [shop, migrate], guard: {}}
  cache: {purpose: Session, memoryMiB: 64}
  queue: {queues: [{name: orders}, {name: pictures}]}
  workers: [{name: orders, queue: orders, args: [worker], resources: *small}]
  jobs: [{name: yearly, schedule: "0 0 1 1 *", command: [shop, migrate]}]
  bucket: {}
  monitoring: {exporters: true}
