# The application of docs/tutorial.md. Its CPU limit is small, so that a little load finds it.
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
  labels: {scalableapp.dev/chaos: allowed}
spec:
  web:
    image: shop:1
    replicas: 1
    env:
      - {name: WORKERS, value: "32"}        # threads
      - {name: GRACE_SECONDS, value: "1"}   # how long it finishes requests after SIGTERM
    resources: {limits: {cpu: 300m, memory: 128Mi}}
  loadBalancer: {algorithm: LeastConnections}
  monitoring: {requestLogs: true}
