# Stage 3: a load balancer before several servers.
#
# Limit it removes: one web server. The Service `shop` spreads requests over all pods that are ready; a pod
#                   that dies, restarts or is updated takes nobody with it.
# Duty it brings:   any pod may answer any request, so nothing may be kept in a pod's memory between two
#                   requests; and a pod that leaves must be drained (see `drainSeconds`).
# Before:           02-database-apart.yaml. Apply this file over it: the difference is all there is to do.
# Next:             04-replicated-database.yaml, as soon as an hour without the database would hurt.
#
#   kubectl apply -f 03-load-balancer.yaml
#   kubectl get scalableapp shop -w
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
spec:
  web:
    image: shop:1
    resources:
      requests: {cpu: 100m, memory: 32Mi}
      limits: {memory: 128Mi}
    replicas: 3                           # one may die, and two still answer
    health: {path: /healthz, startupSeconds: 60}
    drainSeconds: 5                       # a pod that is to go serves this long while traffic is led away
  database:
    replicas: 0
    parameters:
      - {name: max_connections, value: "300"}
