# The cache's primary stands still for 30 % of each second. Pages may get slower, but must not fail.
# Needs spec.cache, and an installation with chaos.freeze=true.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: slow-cache
spec:
  app: shop
  target:
    tier: Cache
    role: Primary
  fault:
    type: Freeze
    percent: 30
    durationSeconds: 30
  load:
    path: /products
    requestsPerSecond: 20
  expectations:
    maxErrorSeconds: 10
    failover: Forbidden
    webErrorPercent: 1
    maxP99Milliseconds: 1500
