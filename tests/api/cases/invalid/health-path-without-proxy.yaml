# `loadBalancer.healthPath` is answered by HAProxy pods or edges
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {healthPath: /lb-health}
