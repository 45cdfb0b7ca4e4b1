# one region with a canary and a bucket
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1", canary: {}}
  bucket: {}
  loadBalancer: {algorithm: RoundRobin}
  database: {}
  geo:
    region: east
    regions: [{name: east, database: "db.east.example:5432", web: "https://east.example"}]
    primary: {region: east}
