# The cache loses its keys, and the database has to take the misses. Sessions and job lists are never flushed.
# The application needs spec.cache and spec.database.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: cache-flush
spec:
  app: shop
  target:
    tier: Cache
  fault:
    type: CacheFlush
    durationSeconds: 30
  load:
    path: /products
    expectStatus: 200
    requestsPerSecond: 20
  expectations:
    maxErrorSeconds: 10
    webErrorPercent: 1
    maxP99Milliseconds: 1500
