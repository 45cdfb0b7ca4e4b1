# One pod of the web tier goes the way it goes in a rollout or a drain: asked to stop, with its own grace.
# The application must allow it first:
#   kubectl label scalableapp shop scalableapp.dev/chaos=allowed
#   kubectl apply -f examples/chaos/pod-kill.yaml
#   kubectl wait chaosexperiment/pod-kill --for=condition=Complete --timeout=5m
#   kubectl get chaosruns
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: pod-kill
spec:
  app: shop
  target:
    tier: Web
  fault:
    type: PodKill
  load:
    requestsPerSecond: 100
  expectations:
    maxErrorSeconds: 5
    webErrorPercent: 0
    redundancyRestoredSeconds: 30
