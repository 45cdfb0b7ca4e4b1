# `cache.evictionPolicy: AllKeysLFU` would evict the jobs in `workers[].redis.lists`: remove it
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cache: {evictionPolicy: AllKeysLFU}
  workers: [{name: mailer, redis: {lists: [jobs]}}]
