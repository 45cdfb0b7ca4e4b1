# The primary of one cluster of a sharded database dies. The report has a line for each shard: only those of that cluster wait.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: shard-failover
spec:
  app: shop
  target: {tier: Database, cluster: 1, role: Primary}
  fault: {type: PodKill, graceSeconds: 1}
  load: {requestsPerSecond: 20, writesPerSecond: 20}
  expectations: {maxErrorSeconds: 30, failover: Required, maxWriteOutageSeconds: 30, lostWrites: 0, redundancyRestoredSeconds: 180}
  safety: {maxTargetsPercent: 50}       # one of two members, as in stage 11
