# `service.type` may only be `NodePort` when
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {exposure: LoadBalancer, service: {type: NodePort}}
