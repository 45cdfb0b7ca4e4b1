# One pod kill proves little: twenty of them, after a run without any fault to compare with.
#   kubectl get chaosexperiment twenty-runs -o jsonpath='{.status.statistics}'
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: twenty-runs
spec:
  app: shop
  runs: 20
  control: true
  fault:
    type: PodKill
    graceSeconds: 1
  load:
    requestsPerSecond: 100
  expectations:
    maxErrorSeconds: 10
    webErrorPercent: 1
    redundancyRestoredSeconds: 30
