# Every weekday, a copy of a web pod loses its cache for 20 s while a test user is signed in with Django's stock login.
# It needs the chart value chaos.dependencyFaults, and:
#   kubectl create secret generic test-user --from-literal=username=tester --from-file=password=FILE
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosSchedule
metadata:
  name: dead-cache
spec:
  schedule: 0 11 * * MON-FRI
  cooldownSeconds: 1800
  experiment:
    app: shop
    fault:
      type: Dependency
      dependency: {name: Cache, effect: Silence}
      durationSeconds: 20
    load:
      requestsPerSecond: 10
      journeys:
        - name: account
          timeoutSeconds: 5
          secretName: test-user
          login:
            - name: form
              path: /accounts/login/
              capture: [{name: csrf, cookie: csrftoken}]
            - name: sign-in
              method: POST
              path: /accounts/login/
              body: csrfmiddlewaretoken={{csrf}}&username={{secret.username}}&password={{secret.password}}
              expectLocation: /accounts/profile/   # LOGIN_REDIRECT_URL
          steps:
            - name: profile
              path: /accounts/profile/
              expectBody: "{{secret.username}}"
    expectations:
      maxErrorSeconds: 10
      journeys: [{name: account, errorPercent: 5}]
