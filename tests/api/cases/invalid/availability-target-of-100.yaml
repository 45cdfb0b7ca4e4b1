# must be a percentage from 90 to 99.9999
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  monitoring: {availabilityTarget: "100"}
