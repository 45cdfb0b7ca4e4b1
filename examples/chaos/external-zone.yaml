# The run injects nothing. When it reaches the phase Observing, take zone z2 down by other means, such as `docker stop` of kind's
# nodes, and bring it back within 90 s. The run keeps its own pods out of that zone.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: external-zone
spec:
  app: shop
  target:
    zone: z2
  fault:
    type: External
    durationSeconds: 90
  expectations:
    maxErrorSeconds: 60
    redundancyRestoredSeconds: 120
