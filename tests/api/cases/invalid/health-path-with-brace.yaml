# `healthPath` must be a path
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {algorithm: RoundRobin, healthPath: "/a }"}
