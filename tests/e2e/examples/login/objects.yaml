apiVersion: v1
kind: Secret
metadata: {name: test-user}
stringData: {username: tester, password: "a&b=c d"}
---
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop, labels: {scalableapp.dev/chaos: allowed}}
spec:
  runAsUser: 1000
  env:
    - {name: PYTHONPATH, value: /site}
    - {name: DJANGO_SETTINGS_MODULE, value: settings}
    - {name: DJANGO_SUPERUSER_PASSWORD, valueFrom: {secretKeyRef: {name: test-user, key: password}}}
  web:
    image: words-django:1
    command: [gunicorn, "django.core.wsgi:get_wsgi_application()", --bind, "0.0.0.0:8080", --threads, "4"]
    replicas: 1
    volumes: [{name: site, mountPath: /site, configMap: {name: site}}]
  migration:
    command: [sh, -c, "django-admin migrate && django-admin createsuperuser --no-input --username tester --email tester@example.com"]
  database: {replicas: 0}
  cache: {highlyAvailable: false}
---
apiVersion: v1
kind: Pod
metadata: {name: receiver, labels: {role: receiver}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: receiver
      image: words-django:1
      command: [python, /site/receiver.py]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: site, mountPath: /site}, {name: tls, mountPath: /tls}]
  volumes: [{name: site, configMap: {name: site}}, {name: tls, secret: {secretName: receiver}}]
---
apiVersion: v1
kind: Service
metadata: {name: receiver}
spec: {selector: {role: receiver}, ports: [{port: 8443}]}
