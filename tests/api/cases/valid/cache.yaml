# a Redis for jobs, with every field that tunes it
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cache:
    purpose: Session
    failoverAfterSeconds: 15
    storage: {sizeGiB: 5, storageClassName: fast}
    parameters:
      - {name: notify-keyspace-events, value: Eg$x}
      - {name: lazyfree-lazy-expire, value: "yes"}
      - {name: timeout, value: "300"}
    overrides: {nodeSelector: {pool: data}}
