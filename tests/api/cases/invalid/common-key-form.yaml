# must be a Kubernetes key
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  commonMetadata:
    labels: [{name: "cost center", value: a}]
  web: {image: "shop:1"}
