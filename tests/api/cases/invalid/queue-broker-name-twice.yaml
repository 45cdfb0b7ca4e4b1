# have the same name in RabbitMQ
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  queue: {queues: [{name: a}, {name: b, brokerName: a}]}
