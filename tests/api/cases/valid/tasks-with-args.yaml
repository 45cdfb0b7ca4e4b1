apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  migration: {args: [migrate]}
  jobs: [{name: report, schedule: "@daily", args: [report]}]
