# Stage 8: several zones.
#
# Limit it removes: one place, one catastrophe. Each zone has its share of pods by weight, in a Deployment with an
#                   autoscaler and a disruption budget of its own, and edges of its own. While a zone is lost the others
#                   have its share; it takes it back with its pods.
# Duty it brings:   the other zones need room for a lost one's share, and the zones' names must be those that the nodes
#                   carry (kubectl get nodes -L topology.kubernetes.io/zone): put yours in the place of z1, z2 and z3.
#                   A zone is not a data centre: what all zones share (the control plane, the network between them)
#                   still fails for all of them.
# Before:           07-stateless-web.yaml. Apply this file over it: pods move into the zones without a lost request.
# Next:             09-message-queue.yaml, as soon as slow work keeps the web pods busy.
#
#   kubectl apply -f 08-several-zones.yaml
#   kubectl scalableapp zone drain shop z2       # traffic first, then pods; `undrain` brings them back, and so does
#                                                # applying this file again: the weight that stands here counts
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
spec:
  zones:
    - {name: z1, weight: 100}
    - {name: z2, weight: 100}
    - {name: z3, weight: 50}              # half of the others' share
  web:
    image: shop:1
    resources:
      requests: {cpu: 100m, memory: 32Mi}
      limits: {memory: 128Mi}
    autoscaling: {minReplicas: 5, maxReplicas: 15, targetCPUUtilizationPercent: 70}
    health: {path: /healthz, startupSeconds: 60}
    drainSeconds: 5
    overrides:                            # each pod learns its zone, and the shop shows it
      podTemplatePatch: >-
        {"spec": {"containers": [{"name": "web", "env": [{"name": "ZONE", "valueFrom": {"fieldRef":
        {"fieldPath": "metadata.labels['scalableapp.dev/zone']"}}}]}]}}
  loadBalancer:
    algorithm: WeightedRoundRobin         # zones get requests by their weights, whatever their pods
  resilience:
    timeoutSeconds: 10
    circuitBreaker: {}
    bulkhead: {maxConcurrentRequests: 200}
    retry: {}
    degradation:
      staticResponse: {body: "The shop is busy, please come back in a moment."}
  database:                               # its members stand in different zones
    replicas: 2
    parameters:
      - {name: max_connections, value: "300"}
  cache:                                  # as in stage 7
    purpose: CacheAndSession
    memoryMiB: 128
    ttlSeconds: 60
  cdn:
    replicasPerZone: 1                    # an edge in each of the three
    cacheSizeMiB: 256
    paths:
      - {match: "/static/*", ttlSeconds: 86400, clientTTLSeconds: 60}
      - {match: /, ttlSeconds: 5, cacheKey: {query: []}}
    staleIfErrorSeconds: 3600
    staleWhileRevalidateSeconds: 30
