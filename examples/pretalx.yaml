# pretalx 2026.2, a Django application with Celery on Redis. No test runs it, and only 2025.2 has run on the local cluster.
#
# Build an image with Python 3.14, the packages pretalx[postgres] and gunicorn, and the files of `python -m pretalx rebuild`. Then create:
# - the PVC pretalx-media, with ReadWriteMany;
# - the Secret pretalx-keys, with the file pretalx.cfg. pretalx takes its secret key only from there.
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata:
  name: pretalx
spec:
  runAsUser: 999
  fsGroup: 999
  libpqTimeouts: true
  web:
    image: pretalx:2026.2.1
    command: [gunicorn, --threads=4, --bind=:8080, pretalx.wsgi]
    health:
      headers: [{name: Host, value: talks.example}]
      path: /static/common/img/icons/favicon.ico      # needs no database
    resources: &size {requests: {cpu: 250m, memory: 256Mi}, limits: {memory: 512Mi}}
    volumes: &volumes
      - {name: media, mountPath: /media, persistentVolumeClaim: {claimName: pretalx-media}}
      - {name: settings, mountPath: /etc/pretalx, secret: {secretName: pretalx-keys}}
      - {name: scratch, mountPath: /data, emptyDir: {}}
  workers:
    - name: celery
      command: [celery, --app=pretalx.celery_app, worker, --concurrency=1]
      redis: {lists: [celery]}
      scaling: {maxReplicas: 2}
      resources: *size
      volumes: *volumes
  migration: {command: [python, -m, pretalx, migrate], guard: {}}
  jobs: [{name: sessions, schedule: "0 4 1 * *", command: [python, -m, pretalx, clearsessions]}]
  loadBalancer: {algorithm: LeastConnections, exposure: Ingress, host: talks.example}
  database: {pooler: {}, backup: {}}
  cache: {purpose: Session}
  env:
    - {name: PRETALX_SITE_URL, value: "http://talks.example"}
    - {name: PRETALX_DATA_DIR, value: /data}
    - {name: PRETALX_FILESYSTEM_MEDIA, value: /media}
    - {name: PRETALX_DB_TYPE, value: postgresql}
    - {name: PRETALX_DB_HOST, valueFrom: {secretKeyRef: {name: pretalx-pooler, key: host}}}
    - {name: PRETALX_DB_PORT, valueFrom: {secretKeyRef: {name: pretalx-pooler, key: port}}}
    - {name: PRETALX_DB_NAME, valueFrom: {secretKeyRef: {name: pretalx-pooler, key: database}}}
    - {name: PRETALX_DB_USER, valueFrom: {secretKeyRef: {name: pretalx-pooler, key: username}}}
    - {name: PRETALX_DB_PASS, valueFrom: {secretKeyRef: {name: pretalx-pooler, key: password}}}
    # SESSION_URL names database 0, so the URLs of the other two are built from parts.
    - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: pretalx-sessions, key: password}}}
    - {name: REDIS_HOST, valueFrom: {secretKeyRef: {name: pretalx-sessions, key: host}}}
    - {name: PRETALX_CELERY_BROKER, value: $(SESSION_URL)}
    - {name: PRETALX_REDIS, value: "redis://:$(REDIS_PASSWORD)@$(REDIS_HOST):6379/1"}
    - {name: PRETALX_CELERY_BACKEND, value: "redis://:$(REDIS_PASSWORD)@$(REDIS_HOST):6379/2"}
