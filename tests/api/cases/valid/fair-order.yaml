# visitors first under overload
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  resilience: {bulkhead: {maxConcurrentRequests: 4, order: Fair}}
  web: {image: "shop:1"}
