# `redis` may not be set together with `queue`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cache: {}
  queue: {queues: [{name: mails}]}
  workers: [{name: mailer, queue: mails, redis: {lists: [jobs]}}]
