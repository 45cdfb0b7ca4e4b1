# The shop as the demonstration starts it: web pods that autoscale, and a replicated database. Chaos may touch it.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
  namespace: shop
  labels: {scalableapp.dev/chaos: allowed}
spec:
  web:
    image: shop:1
    resources: {requests: {cpu: 100m, memory: 16Mi}, limits: {memory: 128Mi}}
    autoscaling: {minReplicas: 3, maxReplicas: 8}
  database: {parameters: [{name: max_connections, value: "130"}]}   # room for eight web pods
