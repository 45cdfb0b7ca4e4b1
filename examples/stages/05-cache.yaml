# Stage 5: a cache before the database.
#
# Limit it removes: each look at the products costs a question to the database. Redis has the answer in memory.
# Duty it brings:   what is shown may be `ttlSeconds` old, and the application has to do without the cache when it is lost or
#                   empty. It keeps only what can be looked up again: under pressure Redis drops what was used least lately.
# Before:           04-replicated-database.yaml. Apply this file over it: the pods learn of the cache by a rollout.
# Next:             06-cdn.yaml, as soon as the pods are asked for the same pictures again and again.
#
#   kubectl apply -f 05-cache.yaml
#   kubectl wait --for=condition=Ready scalableapp/shop --timeout=300s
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
    replicas: 3
    health: {path: /healthz, startupSeconds: 60}
    drainSeconds: 5
  database:
    replicas: 2
    parameters:
      - {name: max_connections, value: "300"}
  cache:                                  # the shop finds it in CACHE_URL
    memoryMiB: 128
    ttlSeconds: 60                        # told to the shop as CACHE_TTL_SECONDS
