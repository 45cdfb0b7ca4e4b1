# The primary of examples/django dies while a test user orders through Django's stock login and forms. The application needs
# the label scalableapp.dev/chaos: allowed, the user (python manage.py createsuperuser), and:
#   kubectl create secret generic test-user --from-literal=username=tester --from-file=password=FILE
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: django-orders
spec:
  app: words
  target: {tier: Database, role: Primary}
  fault: {type: PodKill, graceSeconds: 1}
  load:
    requestsPerSecond: 10
    path: /healthz
    journeys:
      - name: checkout
        timeoutSeconds: 5
        secretName: test-user
        login:
          - name: form
            path: /accounts/login/
            capture: [{name: token, after: 'name="csrfmiddlewaretoken" value="'}]
          - name: sign-in
            method: POST
            path: /accounts/login/
            body: csrfmiddlewaretoken={{token}}&username={{secret.username}}&password={{secret.password}}
            expectLocation: /orders/new
            capture: [{name: csrf, cookie: csrftoken}]   # a login changes the token
        steps:
          - name: order
            method: POST
            path: /orders/new
            body: csrfmiddlewaretoken={{csrf}}&item={{unique}}
            expectLocation: /orders/
            capture: [{name: receipt, header: Location}]
          - {name: receipt, path: "/{{receipt}}", expectBody: "{{unique}}"}
  expectations:
    maxErrorSeconds: 30
    failover: Required
