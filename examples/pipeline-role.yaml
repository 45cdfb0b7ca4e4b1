# What a pipeline needs for `deploy`, `release rollback`, `release list`, `secret`, `plan --diff`, `status` and `logs`:
#   kubectl apply -f examples/pipeline-role.yaml
#   kubectl create serviceaccount pipeline
#   kubectl create rolebinding pipeline --role scalableapp-pipeline --serviceaccount NAMESPACE:pipeline
# Add `get`, `create` and `patch` for any other kind that your file has.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: scalableapp-pipeline
rules:
  - apiGroups: [scalableapp.dev]
    resources: [scalableapps]
    verbs: [get, list, create, update, patch]
  - apiGroups: [""]
    resources: [configmaps, secrets]  # of the file, and for `secret`
    verbs: [get, create, patch]
  - apiGroups: [apps]
    resources: [deployments]  # the chart's admission policy requires `create`, and `patch` restarts pods for a changed Secret
    verbs: [get, list, create, patch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses]  # the policy requires `create` for `exposure: Ingress`
    verbs: [get, list, create]
  # For `exposure: Gateway`:
  # - apiGroups: [gateway.networking.k8s.io]
  #   resources: [httproutes]
  #   verbs: [get, list, create]
  - apiGroups: [batch]
    resources: [jobs]  # `delete` repeats a failed migration
    verbs: [get, list, delete]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # The rest is read for the preview and the status.
  - apiGroups: [""]
    resources: [pods, services, persistentvolumeclaims, serviceaccounts]
    verbs: [get, list]
  - apiGroups: [apps]
    resources: [replicasets, statefulsets, controllerrevisions]
    verbs: [get, list]
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, list]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [get, list]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles, rolebindings]
    verbs: [get, list]
  - apiGroups: [scalableapp.dev]
    resources: [chaosschedules]
    verbs: [list]
