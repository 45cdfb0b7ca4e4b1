# Ten times the visitors, all at once, for three minutes: how long does the autoscaler take?
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: load-step
spec:
  app: shop
  fault:
    type: LoadStep
    requestsPerSecond: 450
    durationSeconds: 180
  load:
    requestsPerSecond: 50
  expectations:
    maxErrorSeconds: 60
    webErrorPercent: 1
    autoscaling:
      scaling: Required
      reactWithinSeconds: 60
      settleWithinSeconds: 180
  safety:
    abortAfterSeconds: 600
