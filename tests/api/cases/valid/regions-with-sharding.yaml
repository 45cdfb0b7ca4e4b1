apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {algorithm: RoundRobin}
  database: {sharding: {logicalShards: 4, clusters: 2}}
  geo:
    region: east
    regions:
      - {name: east, database: "db.east.example:5432", web: "https://east.example", clusters: ["db1.east.example:5432"]}
      - {name: west, database: "192.0.2.7:30432", web: "http://west.example:8080", clusters: ["192.0.2.7:30433"]}
    primary: {region: east}
