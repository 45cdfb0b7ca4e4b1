# The zone of the database's primary loses power under traffic: until the cluster has noticed, a part of the requests goes to pods that are dead.
# When it is back, its nodes start on the same CPUs as all others. The light load leaves them room, and
# the large CPU request keeps the probe measuring.
# Its nodes carry pods of the demo's own cluster too (the operator, its DNS, the visitors): that is accepted here.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata: {name: lose-a-zone, namespace: shop}
spec:
  app: shop
  target: {zone: ZONE}
  fault: {type: ZoneOutage, method: Power, durationSeconds: 20}
  load:
    requestsPerSecond: 20
    writesPerSecond: 5
    cpuMillicores: 600
    journeys:
      - {name: browse, weight: 19, steps: [{name: home, path: /}]}
      - name: order
        timeoutSeconds: 5
        steps: [{name: place, method: POST, path: /orders, body: "product=3&key={{unique}}", expectStatus: 201}]
  steadyState: {holdSeconds: 5}
  expectations:
    # Single orders can still fail while the zone starts, because the database then lacks CPU.
    maxErrorSeconds: 90
    journeys: [{name: browse, maxErrorSeconds: 20}, {name: order, errorPercent: 50}]
    webErrorPercent: 20
    maxReadOutageSeconds: 15
    lostWrites: 0
  safety: {maxTargets: 12, maxTargetsPercent: 67, abortAfterSeconds: 200, allowSharedNodes: true}
