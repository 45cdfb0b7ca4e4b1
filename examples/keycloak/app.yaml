# README.md has the commands that build the image and create the Secret.
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: keycloak}
spec:
  envFrom: [{secretRef: {name: keycloak-keys}}]   # the first administrator
  env:
    - {name: KC_DB_URL, valueFrom: {secretKeyRef: {name: keycloak-pooler, key: jdbc-uri}}}
    - {name: KC_DB_USERNAME, valueFrom: {secretKeyRef: {name: keycloak-pooler, key: username}}}
    - {name: KC_DB_PASSWORD, valueFrom: {secretKeyRef: {name: keycloak-pooler, key: password}}}
    - {name: KC_HOSTNAME, value: "https://login.example.com"}
    - {name: KC_HTTP_ENABLED, value: "true"}
    - {name: KC_PROXY_HEADERS, value: xforwarded}
  web:
    image: keycloak:26.7.3
    rollout: Recreate                   # it migrates as it starts, and minor versions may not run together
    health: {port: 9000, path: /health/ready, livenessPath: /health/live, startupSeconds: 300}
    resources: {requests: {cpu: 200m, memory: 512Mi}, limits: {memory: 1Gi}}
  loadBalancer:
    algorithm: LeastConnections
    exposure: Ingress
    host: login.example.com
    tlsSecretName: keycloak-tls
  maintenance: {retryAfterSeconds: 30}
  database:
    replicas: 1
    pooler: {mode: Transaction}   # erases session state after each transaction
    backup: {}
