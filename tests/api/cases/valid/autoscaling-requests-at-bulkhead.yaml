apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: "shop:1"
    autoscaling: {maxReplicas: 5, targetConcurrentRequests: 7}
  resilience: {bulkhead: {maxConcurrentRequests: 7}}
