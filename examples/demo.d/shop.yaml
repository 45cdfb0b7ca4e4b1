# The shop of first-shop.yaml, grown by load balancer, edge cache, Redis, queue and workers. It now scales by requests.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
  namespace: shop
  labels: {scalableapp.dev/chaos: allowed}
spec:
  web:
    image: shop:1
    resources: {requests: {cpu: 100m, memory: 16Mi}, limits: {memory: 128Mi}}
    autoscaling: {minReplicas: 3, maxReplicas: 8, targetConcurrentRequests: 3, scaleDownStabilizationSeconds: 10}
  loadBalancer: {algorithm: LeastConnections}
  resilience: {bulkhead: {maxConcurrentRequests: 16, maxWaitMilliseconds: 500}}
  cdn:
    replicasPerZone: 2
    cacheSizeMiB: 64
    paths: [{match: "/static/*", ttlSeconds: 3600}]
  database: {parameters: [{name: max_connections, value: "130"}]}   # room for eight web pods
  cache: {memoryMiB: 64}
  queue:
    queues: [{name: orders}]
  workers:
    - name: orders
      queue: orders
      args: [worker]
      resources: {requests: {cpu: 20m, memory: 16Mi}, limits: {memory: 128Mi}}
      scaling: {minReplicas: 1, maxReplicas: 4}
