# put any other name into `brokerName`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  queue: {queues: [{name: task_queue}]}
