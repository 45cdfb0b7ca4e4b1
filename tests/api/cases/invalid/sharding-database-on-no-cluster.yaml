# `databases[].cluster` needs `sharding`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {databases: [{name: billing, cluster: 1}]}
