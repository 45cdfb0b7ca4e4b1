# must consist of letters
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  commonMetadata:
    labels: [{name: team, value: "Team Blue"}]
  web: {image: "shop:1"}
