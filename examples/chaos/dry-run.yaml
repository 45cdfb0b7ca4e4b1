# Who would be hit, and what would be left? Nothing is touched:
#   kubectl get chaosrun dry-run-1 -o jsonpath='{.status.prediction.message}'
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: dry-run
spec:
  app: shop
  target:
    tier: Web
  fault:
    type: PodKill
  expectations:
    maxErrorSeconds: 5
    webErrorPercent: 1
  safety:
    dryRun: true
