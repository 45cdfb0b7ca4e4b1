# `command` may not be set together with `port`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  workers: [{name: mailer, health: {command: [ping], port: 9000}}]
