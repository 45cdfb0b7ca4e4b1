# A node is drained as before maintenance: cordoned, and the shop's pods are evicted from it, as fast as their disruption
# budget allows. Needs chaos.nodeFaults=true.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: node-drain
spec:
  app: shop
  fault:
    type: NodeDrain
    durationSeconds: 60
  load:
    requestsPerSecond: 100
  expectations:
    maxErrorSeconds: 5
    webErrorPercent: 0
    redundancyRestoredSeconds: 60
  safety:
    maxTargets: 10
    maxTargetsPercent: 50
