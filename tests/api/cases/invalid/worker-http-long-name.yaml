# may have 55 characters together
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
spec:
  web: {image: "shop:1"}
  workers: [{name: streaming-server, http: {port: 4000}}]
