# Adds 50 requests per second every 30 s, until the 99th percentile of latency exceeds 300 ms or more than 1 % of the
# requests fail. Reports the rate that held and the tier that gave way first.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: load-ramp
spec:
  app: shop
  fault:
    type: LoadRamp
    ramp:
      stepRequestsPerSecond: 50
      steps: 10
      stepSeconds: 30
      maxP99Milliseconds: 300
      maxErrorPercent: 1
  load:
    requestsPerSecond: 50
  expectations:
    maxErrorSeconds: 60
    minRequestsPerSecond: 200
  safety:
    abortAfterSeconds: 600
