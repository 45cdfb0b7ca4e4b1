# The shop in two regions (docs/regions.md). Both manifests are the same, except for `region` and `sourceRanges`.
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: shop
spec:
  web:
    image: shop:1
  loadBalancer:
    algorithm: LeastConnections
    exposure: Ingress
    host: shop.example.com
  database:
    replicas: 1
    backup: {}
    tls: {required: true}   # `geo.service` opens it outside the cluster
    pooler: {mode: Transaction}   # erases session state after each transaction
  migration:
    command: [shop, migrate]
  geo:
    region: west
    regions:
      - {name: east, database: "db.east.example.com:5432", web: "https://east.shop.example.com", continents: [EU, AF, AS]}
      - {name: west, database: "db.west.example.com:5432", web: "https://west.shop.example.com", continents: [NA, SA, OC]}
    primary: {region: east, term: 1}
    service:
      type: LoadBalancer
      sourceRanges: [192.0.2.0/24]   # the other region's outgoing addresses
