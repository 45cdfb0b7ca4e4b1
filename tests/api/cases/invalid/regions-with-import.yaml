# a second region may not be combined with `import`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {algorithm: RoundRobin}
  database: {import: {secretName: source}}
  geo:
    region: east
    regions:
      - {name: east, database: "db.east.example:5432", web: "https://east.example", clusters: ["db1.east.example:5432"]}
      - {name: west, database: "192.0.2.7:30432", web: "http://west.example:8080", continents: [NA]}
    primary: {region: east}
