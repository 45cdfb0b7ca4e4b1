# kubectl create secret generic words-keys --from-literal=SECRET_KEY="$(openssl rand -hex 32)"
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: words}
spec:
  runAsUser: 1000                       # the ID of the Dockerfile's `USER app`
  env: [{name: ALLOWED_HOSTS, value: words.example.com}]
  envFrom: [{secretRef: {name: words-keys}}]
  web:
    image: words-django:1
    port: 8000
    health: {headers: [{name: Host, value: words.example.com}]}
    canary: {}                          # a quarter of the visitors try each release first
  database: {replicas: 1}
  queue:
    replicas: 1                         # 3, the default, survives the loss of a node
    queues: [{name: celery}]
  migration: {command: [python, manage.py, migrate], guard: {}}
  workers:
    - name: celery
      queue: celery
      command: [celery, -A, words, worker, --concurrency=2, --loglevel=info]
      scaling: {minReplicas: 1, maxReplicas: 5}
    - name: beat
      singleton: true
      command: [celery, -A, words, beat, --schedule=/tmp/schedule, --loglevel=info]
