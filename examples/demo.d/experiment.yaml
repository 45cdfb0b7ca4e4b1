# The database's primary dies at once, under traffic and while the run writes records of its own. A standby has to take
# over, and nothing that was acknowledged may be missing.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata: {name: lose-the-primary, namespace: shop}
spec:
  app: shop
  target: {tier: Database, role: Primary}
  fault: {type: PodKill, graceSeconds: 1}
  load: {requestsPerSecond: 20, writesPerSecond: 20, cpuMillicores: 300}
  steadyState: {holdSeconds: 5}
  expectations: {maxErrorSeconds: 15, webErrorPercent: 1, failover: Required, maxWriteOutageSeconds: 15, lostWrites: 0}
