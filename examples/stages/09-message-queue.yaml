# Stage 9: a message queue and workers.
#
# Limit it removes: slow work in the web pods, which handled the orders themselves so far. They write an order, put it into
#                   the queue and answer; workers handle it, as many as the backlog needs.
# Duty it brings:   a message may come twice, so handling it twice must do no harm; and one that always fails ends among the
#                   dead letters, where somebody has to look. What the visitor sees is that the order was taken, not that it
#                   was handled.
# Before:           08-several-zones.yaml. Apply this file over it: orders that wait in the database go through the queue.
#
#   kubectl apply -f 09-message-queue.yaml
#   kubectl get pods -l scalableapp.dev/tier=workers -w
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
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
    health: {path: /healthz, startupSeconds: 60}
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
    parameters:
      - {name: max_connections, value: "300"}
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
  queue:                                  # three brokers, one of which may be lost; the shop finds them in QUEUE_URL
    queues:
      - name: orders                      # what was tried 20 times in vain goes to the dead letters
  workers:
    - name: orders
      queue: orders
      args: [worker]                      # of the web tier's image: `shop worker`
      env: [{name: HANDLING_MILLISECONDS, value: "200"}]      # so that a few hundred orders make a backlog
      resources:
        requests: {cpu: 50m, memory: 32Mi}
        limits: {memory: 128Mi}
      scaling:
        minReplicas: 1                    # with 0 the first order waits until a worker has started
        maxReplicas: 10
        messagesPerWorker: 200            # that one handles in a minute
        drainTargetSeconds: 60
