apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  env: [{name: LOG_LEVEL, value: info}]
  envFrom: [{secretRef: {name: keys}}]
  runAsUser: 1000
  web: {image: "shop:1", health: {headers: [{name: Host, value: shop.example.com}]}}
  workers:
    - {name: beat, singleton: true}
    - {name: keda, scaling: {mode: External}, health: {port: 9000, path: /up}}
    - name: mail
      replicas: 2
      health: {command: [ping], minReadySeconds: 60}
      sidecars: [{name: proxy, image: "proxy:1"}]
      overrides: {nodeSelector: {pool: batch}}
  migration: {command: [migrate], resources: {limits: {memory: 1Gi}}, overrides: {serviceAccountName: schema}}
  jobs: [{name: report, schedule: "@daily", command: [report], retries: 0, env: [{name: LOG_LEVEL, value: debug}]}]
