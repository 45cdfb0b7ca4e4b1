# A standby of the database dies: nobody has to take over, and writes go on.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: database-standby
spec:
  app: shop
  target:
    tier: Database
    role: Replica
  fault:
    type: PodKill
  load:
    requestsPerSecond: 50
    writesPerSecond: 50
  expectations:
    maxErrorSeconds: 30
    failover: Forbidden
    maxWriteOutageSeconds: 6
    lostWrites: 0
    redundancyRestoredSeconds: 180
