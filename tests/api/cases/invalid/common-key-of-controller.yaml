# is a key that Kubernetes
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  commonMetadata:
    annotations: [{name: kubectl.kubernetes.io/restartedAt, value: now}]
  web: {image: "shop:1"}
