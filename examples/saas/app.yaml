# kubectl create secret generic saas-keys --from-literal=SECRET_KEY="$(openssl rand -hex 32)"
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: saas}
spec:
  runAsUser: 1000
  libpqTimeouts: true
  env: [{name: ALLOWED_HOSTS, value: saas.example.com}]
  envFrom: [{secretRef: {name: saas-keys}}]
  web:
    image: saas:1
    port: 8000
    health: {headers: [{name: Host, value: saas.example.com}]}
    resources: {requests: {cpu: 250m, memory: 256Mi}}
  loadBalancer: {algorithm: LeastConnections}
  database:
    replicas: 1
  cache: {purpose: CacheAndSession}
  migration: {command: [python, -m, saas, migrate]}
  workers:
    - name: celery
      command: [celery, -A, saas, worker, --concurrency=2, --loglevel=info]
      redis: {lists: [celery]}
      resources: {requests: {cpu: 100m, memory: 256Mi}}
      scaling: {minReplicas: 1, maxReplicas: 5}
  jobs:
    - {name: bill, schedule: 0 3 * * *, command: [python, -m, saas, bill]}
