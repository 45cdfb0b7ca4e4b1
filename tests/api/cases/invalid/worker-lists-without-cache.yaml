# `workers[].redis` needs `cache`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: mailer, redis: {lists: [jobs]}}]
