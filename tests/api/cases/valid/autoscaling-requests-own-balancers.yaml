apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: "shop:1"
    autoscaling: {maxReplicas: 5, targetConcurrentRequests: 7}
  loadBalancer: {replicas: 3, healthPath: /up}
