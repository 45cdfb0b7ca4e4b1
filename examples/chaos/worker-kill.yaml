# A worker dies in the middle of its work: visitors notice nothing, and another one takes its place.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: worker-kill
spec:
  app: shop
  target:
    tier: Workers
  fault:
    type: PodKill
    graceSeconds: 1
  expectations:
    maxErrorSeconds: 5
    webErrorPercent: 0
    redundancyRestoredSeconds: 60
  safety:
    maxTargetsPercent: 100
