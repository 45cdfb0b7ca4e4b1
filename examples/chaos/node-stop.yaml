# A node loses its power, and the cluster has to notice by itself. Needs chaos.nodeFaults=true and a driver: the chaos
# controller's --power-command (examples/chaos/power-command.sh shows one). Whoever else is on the node loses it too, and where
# somebody is, the run is refused: keep nodes for the application, or accept it with safety.allowSharedNodes: true.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: node-stop
spec:
  app: shop
  fault:
    type: NodeStop
    durationSeconds: 60
  load:
    requestsPerSecond: 100
  expectations:
    maxErrorSeconds: 30
    webErrorPercent: 5
    redundancyRestoredSeconds: 120
  safety:
    maxTargets: 10
    maxTargetsPercent: 50
