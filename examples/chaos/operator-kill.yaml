# The operator's leading process dies. Visitors must not notice, and another operator has to lead. Needs
# chaos.operatorKill=true.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: operator-kill
spec:
  app: shop
  fault:
    type: OperatorKill
  load:
    requestsPerSecond: 100
  expectations:
    maxErrorSeconds: 5
    webErrorPercent: 0
    redundancyRestoredSeconds: 60
    autoscaling:
      scaling: Forbidden
