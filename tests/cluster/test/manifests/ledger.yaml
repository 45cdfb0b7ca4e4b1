# The label lets it through the database's NetworkPolicy.
apiVersion: v1
kind: Pod
metadata:
  name: ledger
  labels: {scalableapp.dev/app: shop}
spec:
  nodeName: "@NODE@"
  restartPolicy: Never
  containers:
  - name: ledger
    image: "@IMAGE@"
    command: [scalableapp-ledger, --writes-per-second=10, --duration-seconds=7200]
    env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: shop-database-ledger, key: uri}}}]
