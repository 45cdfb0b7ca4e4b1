# The primary's commits hang, as on a stalled disk, while it still answers reads and health checks. The status has to name it, and a
# standby has to take over with every acknowledged write.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata: {name: freeze-commits, namespace: shop}
spec:
  app: shop
  target: {tier: Database, role: Primary}
  fault: {type: Freeze, part: Commits, durationSeconds: 45}
  load: {requestsPerSecond: 20, writesPerSecond: 20, cpuMillicores: 300}
  steadyState: {holdSeconds: 5}
  expectations: {maxErrorSeconds: 40, failover: Required, reportedWithinSeconds: 30, maxWriteOutageSeconds: 40, lostWrites: 0}
