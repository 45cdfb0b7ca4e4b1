apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: words}
spec:
  runAsUser: 1000                       # the ID of the Dockerfile's `USER node`
  env:
    - {name: NODE_ENV, value: production}
    - {name: REDIS_URL, value: $(SESSION_URL)}
  web:
    image: words-node:1
    port: 3000
    canary: {}                          # a quarter of the visitors try each release first
  database: {replicas: 1}
  cache: {purpose: Session}             # persistent and never evicted, as BullMQ requires
  migration: {command: [node, node_modules/.bin/node-pg-migrate, up], guard: {}}
  workers:
    - name: count
      command: [node, worker.js]
      redis: {lists: ["bull:count:wait", "bull:count:active"]}   # the backlog that it scales by
      scaling: {maxReplicas: 4, messagesPerWorker: 600, drainTargetSeconds: 10}
