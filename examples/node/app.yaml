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
  database: {replicas: 1}
  cache: {purpose: Session}             # persistent and never evicted, as BullMQ requires
  migration: {command: [node, node_modules/.bin/node-pg-migrate, up]}
  workers:
    - name: count
      replicas: 2
      command: [node, worker.js]
