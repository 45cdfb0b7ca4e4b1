# Stage 4: a database that survives the loss of its machine.
#
# Limit it removes: one database. Two standbys follow the primary; when it is lost, one of them takes over within seconds.
#                   What only reads may ask a standby: the shop does so for its products (DATABASE_RO_URL).
# Duty it brings:   a commit waits until a standby has it too (`durability`), and a standby may be a moment behind: what was
#                   just written is read from the primary. Connections break in a failover: open them anew, and write so
#                   that a second try does no harm.
# Before:           03-load-balancer.yaml. Apply this file over it: the data stays, and the standbys copy it.
# Next:             05-cache.yaml, as soon as the database is asked the same questions again and again.
#
#   kubectl apply -f 04-replicated-database.yaml
#   kubectl get scalableapp shop -o jsonpath='{.status.database}'      # who is the primary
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
    replicas: 3
    health: {path: /healthz, startupSeconds: 60}
    drainSeconds: 5
  database:
    replicas: 2                           # beside the primary, each with a volume of its own
    parameters:
      - {name: max_connections, value: "300"}
