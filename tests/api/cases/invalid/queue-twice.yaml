# Duplicate value: {"name":"orders"}
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  queue: {queues: [{name: orders}, {name: orders}]}
