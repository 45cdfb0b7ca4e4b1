# Stage 6: an edge that keeps what does not change.
#
# Limit it removes: every picture and every stylesheet asked of the web pods anew. The edges give out what they keep, ask
#                   once for what many want at the same time, and go on for a while when nothing behind them answers.
# Duty it brings:   what may be kept has to be said, path by path, and a page with one user's data must never be among it
#                   (answers that set a cookie or call themselves private are left alone). A client keeps what it was given
#                   for `clientTTLSeconds`, and no purge reaches it there.
# Before:           05-cache.yaml. Apply this file over it; no request is lost on the way.
# Next:             07-stateless-web.yaml, as soon as the load of a day has hills and valleys.
#
#   kubectl apply -f 06-cdn.yaml
#   kubectl scalableapp status shop
#   kubectl scalableapp purge shop           # let go of everything that is kept; a rollout does so by itself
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
  database:                               # as in stage 4
    replicas: 2
    parameters:
      - {name: max_connections, value: "300"}
  cache:                                  # as in stage 5
    memoryMiB: 128
    ttlSeconds: 60
  cdn:
    replicasPerZone: 2                    # no zones are named here: two edges in all
    cacheSizeMiB: 256
    paths:                                # the first that matches counts; everything else goes through
      - {match: "/static/*", ttlSeconds: 86400, clientTTLSeconds: 60}
      - {match: /, ttlSeconds: 5, cacheKey: {query: []}}      # the front page: one answer for all, five seconds old at most
    staleIfErrorSeconds: 3600             # an hour of grace when nothing behind the edges answers; `ServingStale` says so
    staleWhileRevalidateSeconds: 30       # nobody waits for a new answer while there is one that is hardly old
