# The primary of examples/rails dies while a test user orders through its login and forms. The application needs the label
# scalableapp.dev/chaos: allowed, the user (User.create! in bin/rails console), and:
#   kubectl create secret generic test-user --from-literal=username=tester --from-file=password=FILE
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: rails-orders
spec:
  app: words
  target: {tier: Database, role: Primary}
  fault: {type: PodKill, graceSeconds: 1}
  load:
    requestsPerSecond: 10
    path: /up
    headers: [{name: X-Forwarded-Proto, value: https}]   # otherwise force_ssl redirects every request
    journeys:
      - name: checkout
        timeoutSeconds: 5
        secretName: test-user
        login:
          - name: form
            path: /session/new
            capture: [{name: token, after: 'name="authenticity_token" value="'}]
          - name: sign-in
            method: POST
            path: /session
            body: authenticity_token={{token}}&name={{secret.username}}&password={{secret.password}}
            expectLocation: /orders/new
          - name: order-form   # a login changes the token
            path: /orders/new
            capture: [{name: csrf, after: 'name="authenticity_token" value="'}]
        steps:
          - name: order
            method: POST
            path: /orders
            body: authenticity_token={{csrf}}&item={{unique}}
            expectLocation: /orders/
            capture: [{name: receipt, header: Location}]
          - {name: receipt, path: "/{{receipt}}", expectBody: "{{unique}}"}
  expectations:
    maxErrorSeconds: 30
    failover: Required
