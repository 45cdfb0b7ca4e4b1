apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: words}
spec:
  runAsUser: 1000                       # the ID of the Dockerfile's `USER rails`
  env: [{name: RAILS_ENV, value: production}]
  envFrom: [{secretRef: {name: words-keys}}]   # SECRET_KEY_BASE
  web:
    image: words-rails:1
    port: 3000
    health: {path: /up, startupSeconds: 120}
    # Rails needs seconds of CPU time to boot, and a pod without requests gets almost none on a busy node.
    resources: {requests: {cpu: 250m, memory: 256Mi}}
  database: {replicas: 1}
  cache: {purpose: Session}             # persistent and never evicted, as Sidekiq requires
  migration: {command: [bin/rails, "db:migrate"]}
  workers:
    - name: sidekiq
      command: [bundle, exec, sidekiq, --timeout, "50"]
      maxProcessingSeconds: 60
      resources: {requests: {cpu: 250m, memory: 256Mi}}
      redis: {lists: ["queue:default"]}   # the backlog that it scales by
      scaling: {maxReplicas: 4, messagesPerWorker: 600, drainTargetSeconds: 10}
