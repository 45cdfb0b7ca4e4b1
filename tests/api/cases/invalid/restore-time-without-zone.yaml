# `targetTime` must be a time with a zone
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {restore: {from: {application: old}, targetTime: "2027-01-31 09:30"}}
