# such names are reserved
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  queue: {queues: [{name: a, brokerName: orders.dead}]}
