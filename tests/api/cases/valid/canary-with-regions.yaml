apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1", canary: {}}
  loadBalancer: {algorithm: RoundRobin}
  database: {tls: {required: true}}
  geo:
    region: east
    regions:
      - {name: east, database: "db.east.example:5432", web: "https://east.example", continents: [EU]}
      - {name: west, database: "192.0.2.7:30432", web: "http://west.example:8080", continents: [NA]}
    primary: {region: west, term: 3, forceTerm: 2, discardTerm: 3}
    service: {type: LoadBalancer, sourceRanges: [192.0.2.0/24]}
    forward: All
