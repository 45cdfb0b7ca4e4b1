# Stage 2: the database on a machine of its own.
#
# Limit it removes: web and database fighting for one machine. Each grows by itself now, and a restart of the web pod
#                   leaves the data alone.
# Duty it brings:   a network between the two, which may be slow or cut; and data, which outlives its pod on a volume: keep
#                   copies of it. There is one database only: while it restarts or moves, nothing can be bought.
# Before:           01-single-server.yaml. Apply this file over it.
# Next:             03-load-balancer.yaml, as soon as a restart hurts or one web pod is too slow.
#
#   kubectl apply -f 02-database-apart.yaml
#   kubectl wait --for=condition=Ready scalableapp/shop --timeout=300s
#   kubectl port-forward service/shop 8080:80        # http://localhost:8080: buy something
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
spec:
  web:
    image: shop:1          # finds its database in DATABASE_URL, which the operator sets
    replicas: 1
    resources:
      requests: {cpu: 100m, memory: 32Mi}
      limits: {memory: 128Mi}
  database:
    replicas: 0            # standbys beside the primary
    parameters:        # room for the web pods of later stages; a later change restarts the database
      - {name: max_connections, value: "300"}
