# Stage 7: a stateless web tier that follows its load, behind a load balancer that keeps trouble small.
#
# Limit it removes: users tied to one server. Any pod answers anyone, so pods come and go with the load, and the
#                   balancer sends each request to the pod with the fewest under way.
# Duty it brings:   nothing of a user may live in a pod (memory, local files): the shop keeps sessions in Redis.
#                   And somebody has to say what happens when the pods are slow, fail or have too much to do: `resilience`.
#                   The autoscaler reads the pods' use of processors from metrics-server: the cluster needs it.
# Before:           06-cdn.yaml, whose edges stay in front. Apply this file over it; no request is lost on the way.
# Next:             08-several-zones.yaml, as soon as losing one place would cost more than a second one does.
#
#   kubectl apply -f 07-stateless-web.yaml
#   kubectl scalableapp status shop -w
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
spec:
  web:
    image: shop:1
    resources:
      requests: {cpu: 100m, memory: 32Mi}
      limits: {memory: 128Mi}
    autoscaling:                          # instead of `replicas`: the count follows the load
      minReplicas: 3                      # never fewer: one may die
      maxReplicas: 10                     # never more: the bill
      targetCPUUtilizationPercent: 70     # of the request above
    health: {path: /healthz, startupSeconds: 60}
    drainSeconds: 5
  loadBalancer:
    algorithm: LeastConnections           # HAProxy pods in front of the web pods; without it a plain Service
    replicas: 2                           # the balancer must not be the next single point of failure
  resilience:
    timeoutSeconds: 10                    # no request waits longer for a pod
    circuitBreaker:                       # when half of the answers are errors: answer at once, ask the pods later
      errorRatePercent: 50
      openSeconds: 15
    bulkhead:                             # no pod works on more than this at a time, and few wait
      maxConcurrentRequests: 200
      maxPendingRequests: 100
    retry:                                # on another pod, idempotent methods only
      attempts: 2
      baseMilliseconds: 50                # before the second one twice as long, and so on; a part of it at random
      maxMilliseconds: 1000
      budgetPercent: 20                   # of the requests, so that retries do not add to an overload
    degradation:
      staticResponse: {statusCode: 503, body: "The shop is busy, please come back in a moment.", retryAfterSeconds: 5}
  database:                               # as in stage 4
    replicas: 2
    parameters:
      - {name: max_connections, value: "300"}
  cache:
    purpose: CacheAndSession              # sessions too, in SESSION_URL: on disk, and never dropped for want of memory
    memoryMiB: 128
    ttlSeconds: 60
  cdn:                                    # as in stage 6
    replicasPerZone: 2
    cacheSizeMiB: 256
    paths:
      - {match: "/static/*", ttlSeconds: 86400, clientTTLSeconds: 60}
      - {match: /, ttlSeconds: 5, cacheKey: {query: []}}
    staleIfErrorSeconds: 3600
    staleWhileRevalidateSeconds: 30
