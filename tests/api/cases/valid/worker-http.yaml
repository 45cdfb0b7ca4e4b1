apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {exposure: Ingress, host: shop.example, hosts: ["*.shop.example"], replicas: 3, healthPath: /lb}
  bucket: {}
  workers:
    - {name: chat, http: {port: 4000, path: /chat, healthPath: /chat/up}}
    - {name: live, http: {port: 4000, path: /chat/live}}
    - {name: admin, bindings: None, http: {port: 3000, host: admin.shop.example}}
    - {name: jobs, http: {port: 5555, host: admin.shop.example, path: /chat}}
    - {name: search, http: {port: 9000}}
    - {name: render, http: {port: 9000}}
