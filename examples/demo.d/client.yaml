# A client of the shop: NAME, URL, RATE and SECONDS are filled in by the demonstration.
apiVersion: v1
kind: Pod
metadata: {name: NAME, namespace: shop}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: client
    image: IMAGE
    imagePullPolicy: IfNotPresent
    command: [/usr/bin/scalableapp-probe]
    # A canary ignores requests with the probe's own User-Agent.
    args: [--url, "URL", --header, "User-Agent: visitor", --requests-per-second, "RATE", --duration-seconds, "SECONDS"]
    resources: {requests: {cpu: 10m, memory: 16Mi}}
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
