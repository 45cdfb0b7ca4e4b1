# README.md has the commands that build the image and create the Secrets.
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: netbox}
spec:
  runAsUser: 1000                       # the ID of the Dockerfile's `USER netbox`
  env: [{name: ALLOWED_HOSTS, value: netbox.example.com}]
  envFrom: [{secretRef: {name: netbox-keys}}]
  web:
    image: netbox:4.7.8
    health: {path: /static/netbox.ico, startupSeconds: 180}    # NetBox's pages query the database
    resources: &size {requests: {cpu: 250m, memory: 256Mi}, limits: {memory: 1Gi}}
    canary: {}
  loadBalancer:
    algorithm: LeastConnections
    exposure: Ingress
    host: netbox.example.com
    tlsSecretName: netbox-tls
  database: {replicas: 1}               # no Transaction pooler: NetBox takes advisory locks for a session
  cache: {purpose: Session}
  bucket: {publicEndpoint: true}        # NetBox signs links with the client that stores its files
  migration:
    command: [netbox, upgrade, --no-input, --skip-static]
    timeoutSeconds: 1800                # the first run applies about 300 migrations
    guard: {}
  workers:
    - name: rq
      command: [netbox, rqworker]
      resources: *size
      redis: {lists: ["rq:queue:high", "rq:queue:default", "rq:queue:low"]}
      maxProcessingSeconds: 300         # NetBox's limit for a job
      scaling: {minReplicas: 1, maxReplicas: 3}    # NetBox accepts no job without a worker
