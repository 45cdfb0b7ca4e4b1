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
    resources: {limits: {cpu: 300m, memory: 128Mi}}
  loadBalancer: {algorithm: LeastConnections}
  monitoring: {requestLogs: true}
