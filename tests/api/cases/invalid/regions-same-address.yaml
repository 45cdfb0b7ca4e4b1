# needs its own `database` and `web`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {algorithm: RoundRobin}
  database: {}
  geo:
    region: east
    regions:
      - {name: east, database: "db.east.example:5432", web: "https://east.example", continents: [EU]}
      - {name: west, database: "db.east.example:5432", web: "http://west.example:8080", continents: [NA]}
    primary: {region: east}
