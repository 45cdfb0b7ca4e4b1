# a canary brings the load balancer, whose pods may then be counted
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: "shop:1"
    canary: {percent: 50, seconds: 30, slowMilliseconds: 200, promotion: Manual}
  loadBalancer: {replicas: 3}
