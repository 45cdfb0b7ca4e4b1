# Raises the load until the shop is too slow. Each request uses 10 ms of CPU.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata: {name: ramp}
spec:
  app: shop
  fault:
    type: LoadRamp
    ramp: {stepRequestsPerSecond: 10, steps: 5, stepSeconds: 30}
  load: {requestsPerSecond: 5, path: "/burn?ms=10"}
  expectations: {maxErrorSeconds: 60, minRequestsPerSecond: 35}
