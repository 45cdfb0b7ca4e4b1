# Every service image in a pod, as simply as it starts.
apiVersion: v1
kind: Pod
metadata: {name: postgres}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
  containers:
  - name: postgres
    image: postgres:15
    env: [{name: PGDATA, value: /data/pg}]
    command: [sh, -c, "initdb -A trust -N >/dev/null && exec postgres -c unix_socket_directories=/tmp"]
    readinessProbe: {exec: {command: [pg_isready, -h, /tmp]}, periodSeconds: 1}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {name: redis}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - {name: redis, image: redis:7, readinessProbe: {exec: {command: [redis-cli, ping]}, periodSeconds: 1}}
---
apiVersion: v1
kind: Pod
metadata: {name: nginx}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - {name: nginx, image: nginx:1.22, readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}}
---
apiVersion: v1
kind: Pod
metadata: {name: rabbitmq}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: rabbitmq
    image: rabbitmq:4
    env: [{name: RABBITMQ_NODENAME, value: rabbit@localhost}]
    readinessProbe: {tcpSocket: {port: 5672}, periodSeconds: 1}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: configurations}
data:
  haproxy.cfg: |
    defaults
      mode http
      timeout connect 1s
      timeout client 9s
      timeout server 9s
    frontend web
      bind :8080
      http-request return status 200
  pgbouncer.ini: |
    [databases]
    * = host=127.0.0.1
    [pgbouncer]
    listen_addr = 0.0.0.0
    listen_port = 6432
    auth_type = any
    unix_socket_dir = /tmp
---
apiVersion: v1
kind: Pod
metadata: {name: haproxy}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: haproxy
    image: haproxy:3.4
    readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1}
    volumeMounts: [{name: configurations, mountPath: /usr/local/etc/haproxy}]
  volumes: [{name: configurations, configMap: {name: configurations}}]
---
apiVersion: v1
kind: Pod
metadata: {name: pgbouncer}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 999, runAsGroup: 999}
  containers:
  - name: pgbouncer
    image: pgbouncer:1
    command: [pgbouncer, /configurations/pgbouncer.ini]
    readinessProbe: {tcpSocket: {port: 6432}, periodSeconds: 1}
    volumeMounts: [{name: configurations, mountPath: /configurations}]
  volumes: [{name: configurations, configMap: {name: configurations}}]
