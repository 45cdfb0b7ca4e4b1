# must not be greater than `term`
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
      - {name: west, database: "192.0.2.7:30432", web: "http://west.example:8080", continents: [NA]}
    primary: {region: east, forceTerm: 2}
