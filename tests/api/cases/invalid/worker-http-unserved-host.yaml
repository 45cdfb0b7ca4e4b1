# add it to `loadBalancer.hosts`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  loadBalancer: {exposure: Ingress, host: shop.example}
  workers: [{name: a, http: {port: 4000, host: chat.example}}]
