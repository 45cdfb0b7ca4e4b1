# must be a time in UTC
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  copy: {expiresAt: "2027-01-31T09:30:00"}
