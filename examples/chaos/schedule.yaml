# Every weekday at eleven in Berlin one zone fails, never in a freeze, and only while all is well: the shop has been Ready
# for an hour, the last run is as old, and it did not fail.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosSchedule
metadata:
  name: weekday-zone
spec:
  schedule: 0 11 * * MON-FRI
  timeZone: Europe/Berlin
  startingDeadlineSeconds: 600
  cooldownSeconds: 3600
  quietHours:
    - name: end of year
      fromDate: "2026-12-18"
      toDate: "2027-01-03"
    - name: Friday afternoon
      days: [Fri]
      from: "12:00"
      to: "24:00"
  experiment:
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
      redundancyRestoredSeconds: 60
    safety:
      maxTargets: 10
      maxTargetsPercent: 50
