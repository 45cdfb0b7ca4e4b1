# `value` of `max_message_size` must be a number of bytes from 1024 to 536870912
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  queue: {queues: [{name: a}], parameters: [{name: max_message_size, value: 64MB}]}
