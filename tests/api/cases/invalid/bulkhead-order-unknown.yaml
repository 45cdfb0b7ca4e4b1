# spec.resilience.bulkhead.order: Unsupported value: "Random": supported values: "Arrival", "Fair"
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  resilience: {bulkhead: {maxConcurrentRequests: 4, order: Random}}
  web: {image: "shop:1"}
