# The shop with product pictures. Browsers upload them straight to the bucket, and a worker makes the thumbnails.
#
#   kubectl apply -f examples/bucket.yaml
#   kubectl port-forward service/shop 8080:80      # "Add a picture" on http://localhost:8080
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
spec:
  web:
    image: shop:1
    replicas: 2
    resources:
      requests: {cpu: 50m, memory: 32Mi}
      limits: {memory: 128Mi}
  loadBalancer: {algorithm: LeastConnections}      # also serves the bucket, under /uploads
  bucket:
    storage: {sizeGiB: 1}
  database: {replicas: 0}
  queue:
    replicas: 1
    queues: [{name: orders}, {name: pictures}]
  workers:
    - name: orders
      queue: orders
      args: [worker]
      resources:
        requests: {cpu: 20m, memory: 32Mi}
        limits: {memory: 128Mi}
    - name: thumbnails
      queue: pictures
      args: [thumbnails]
      resources:
        requests: {cpu: 50m, memory: 32Mi}
        limits: {memory: 256Mi}                    # a picture of 13 million pixels, decoded
