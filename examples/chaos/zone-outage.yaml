# A whole zone fails for a minute and a half: its nodes take no pods, everything of the shop there dies, and nothing of it
# may come back until then. Needs an installation with chaos.nodeFaults=true, and pods in at least two zones.
#   kubectl scalableapp chaos run -f examples/chaos/zone-outage.yaml
#   kubectl scalableapp chaos report zone-outage-1 -o html > report.html
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: zone-outage
spec:
  app: shop
  target:
    zone: z2
  fault:
    type: ZoneOutage
    durationSeconds: 90
  load:
    requestsPerSecond: 100
  expectations:
    maxErrorSeconds: 30
    webErrorPercent: 1
    maxReadOutageSeconds: 2
    redundancyRestoredSeconds: 60
  safety:
    maxTargets: 10
    maxTargetsPercent: 50
    abortErrorPercent: 50
