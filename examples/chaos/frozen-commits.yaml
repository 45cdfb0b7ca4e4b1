# The primary's commits hang, as on a stalled disk, while it still answers reads and health checks. The status has to name it, and a
# standby has to take over without losing a write. Needs a synchronous standby, and an installation with chaos.freeze=true.
# A database allows one such failover in ten minutes.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: frozen-commits
spec:
  app: shop
  target:
    tier: Database
    role: Primary
  fault:
    type: Freeze
    part: Commits
    durationSeconds: 50
  load:
    requestsPerSecond: 20
    writesPerSecond: 20
  expectations:
    maxErrorSeconds: 40
    failover: Required
    reportedWithinSeconds: 30
    maxWriteOutageSeconds: 40
    lostWrites: 0
    redundancyRestoredSeconds: 180
