# a second entry in `geo.regions` needs `bucket.external`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {}
  loadBalancer: {algorithm: RoundRobin}
  database: {}
  geo:
    region: east
    regions:
      - {name: east, database: "db.east.example:5432", web: "https://east.example"}
      - {name: west, database: "db.west.example:5432", web: "https://west.example"}
    primary: {region: east}
