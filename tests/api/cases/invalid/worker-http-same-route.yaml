# two workers have the same `http.host` and `http.path`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: a, http: {port: 4000, path: /chat}}, {name: b, http: {port: 4001, path: /chat}}]
