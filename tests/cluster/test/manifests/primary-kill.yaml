# The load is small and no time is judged, because every tier together nearly fills two CPUs.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata: {name: primary-kill}
spec:
  app: shop
  target: {tier: Database, role: Primary}
  fault: {type: PodKill, graceSeconds: 1}
  load: {requestsPerSecond: 10, writesPerSecond: 5, cpuMillicores: 300}
  expectations: {failover: Required, lostWrites: 0}
