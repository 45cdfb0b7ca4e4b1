{{- $args := list (printf "--workers=%v" .Values.workers) (printf "--replicas=%v" .Values.replicas) -}}
{{- with (.Values.exposure).ingressClassName }}{{ $args = append $args (printf "--ingress-class=%s" .) }}{{ end -}}
{{- with (.Values.exposure).gatewayClassName }}{{ $args = append $args (printf "--gateway-class=%s" .) }}{{ end -}}
{{- with (.Values.exposure).gateway }}{{ $args = append $args (printf "--gateway=%s" .) }}{{ end -}}
{{- range $protocol, $port := (.Values.exposure).gatewayPorts }}{{ $args = append $args (printf "--gateway-%s-port=%d" $protocol (int $port)) }}{{ end -}}
{{- if (.Values.exposure).routeTimeouts }}{{ $args = append $args "--route-timeouts" }}{{ end -}}
{{- $args = append $args (printf "--patroni-image=%s" (include "scalableapp.patroniImage" .)) -}}
{{- $args = append $args (printf "--bucket-image=%s" (include "scalableapp.bucketImage" .)) -}}
{{- with .Values.imageRegistry }}{{ $args = append $args (printf "--image-registry=%s" (trimSuffix "/" .)) }}{{ end -}}
{{- range $server, $image := .Values.defaultImages }}{{ if $image }}{{ $args = append $args (printf "--%s-image=%s" $server $image) }}{{ end }}{{ end -}}
{{- with .Values.clusterDomain }}{{ $args = append $args (printf "--cluster-domain=%s" (trimSuffix "." . | lower)) }}{{ end -}}
{{- if include "scalableapp.openShift" . }}{{ $args = append $args "--openshift" }}{{ end -}}
{{- $policy := .Values.networkPolicy | default dict -}}
{{- if $policy.applications }}{{ $args = append $args (printf "--proxy-policies=%s" (toJson ($policy.from | default list)) | quote) }}{{ end -}}
{{- if or $policy.servers (.Values.podMonitor).enabled -}}
{{- if not $policy.from }}{{ fail "networkPolicy.from is empty, so the NetworkPolicies of databases, caches and queues would keep Prometheus out. Name its namespace, for example: --set-json 'networkPolicy.from=[{\"namespaceSelector\":{\"matchLabels\":{\"kubernetes.io/metadata.name\":\"monitoring\"}}}]'" }}{{ end -}}
{{- $args = append $args (printf "--metrics-from=%s" (toJson $policy.from) | quote) -}}
{{- end -}}
{{- if hasKey .Values "concurrentSafetyRestarts" }}{{ $args = append $args (printf "--concurrent-safety-restarts=%d" (int .Values.concurrentSafetyRestarts)) }}{{ end -}}
{{- if .Values.watchSecrets }}{{ $args = append $args "--watch-secrets" }}{{ end -}}
{{- if include "scalableapp.watchesNodeLeases" . }}{{ $args = append $args "--watch-node-leases" }}{{ end -}}
{{- if .Values.chaos.enabled }}{{ $args = append $args "--watch-chaos-runs" }}{{ end -}}
{{- /* Overdue faults are given back by the operator too, should no chaos process be left to do it. */ -}}
{{- $sweeps := and .Values.chaos.enabled .Values.chaos.nodeFaults -}}
{{- if $sweeps }}{{ $args = append $args "--sweep-nodes" }}{{ end -}}
{{- if and .Values.chaos.enabled .Values.chaos.networkPolicies }}{{ $args = append $args "--sweep-network-policies" }}{{ end -}}
{{ include "scalableapp.deployment" (dict "root" $ "component" "operator" "replicas" .Values.replicas "resources" .Values.resources "args" $args) }}
---
{{ include "scalableapp.account" (dict "root" $ "component" "operator") }}
{{ include "scalableapp.grant" (dict "root" $ "component" "operator" "rules" "scalableapp.operatorRules") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "scalableapp.fullname" . }}-operator-key
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [scalableapp-key]  # that applications' passwords are derived from
    verbs: [get]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]  # a create cannot be limited to a name
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "scalableapp.fullname" . }}-operator-key
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "scalableapp.fullname" . }}-operator-key
subjects:
  - kind: ServiceAccount
    name: {{ include "scalableapp.fullname" . }}-operator
    namespace: {{ .Release.Namespace }}
{{- if $sweeps }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "scalableapp.fullname" . }}-operator-sweep
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "scalableapp.fullname" . }}-operator-sweep
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "scalableapp.fullname" . }}-operator-sweep
subjects:
  - kind: ServiceAccount
    name: {{ include "scalableapp.fullname" . }}-operator
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- if and .Values.podDisruptionBudget.enabled (gt (int .Values.replicas) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "scalableapp.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "scalableapp.selector" (dict "root" $ "component" "operator") | nindent 6 }}
{{- end }}

{{/* Also when the value is missing, as after an upgrade with --reuse-values. */}}
{{- define "scalableapp.watchesNodeLeases" -}}
{{- if and (ne (toString .Values.watchNodeLeases) "false") (not .Values.watchNamespaces) }}true{{ end -}}
{{- end }}

{{/* `(.Values.exposure)`: an upgrade with --reuse-values has no values that are newer than its release. */}}
{{/* The operator's permissions in the namespaces it watches. It does not read an application's Secrets: a missing one
     shows in the status of the pod that waits for it. No pod waits for an Ingress certificate, so the operator may get the
     Secrets in `exposure.tlsSecretNames`; it discards their data. */}}
{{- define "scalableapp.operatorRules" -}}
- apiGroups: [scalableapp.dev]
  resources: [scalableapps]
  verbs: [get, list, watch]
- apiGroups: [scalableapp.dev]
  resources: [scalableapps/status]
  verbs: [get, patch]
- apiGroups: [scalableapp.dev]
  resources: [scalableapps/finalizers]  # owner references that block deletion, where admission checks them
  verbs: [update]
- apiGroups: [apps]
  resources: [deployments, statefulsets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [apps]
  resources: [controllerrevisions]  # one for each application stores its releases
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [services, serviceaccounts]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims]  # made by StatefulSets: they grow, and are removed by `deletionPolicy`
  verbs: [get, list, watch, patch, delete]
- apiGroups: [""]
  resources: [secrets]  # passwords are made once, and never read
  verbs: [create]
- apiGroups: [""]
  resources: [configmaps]  # a changed one reaches the pods that use it; only the metadata is asked for
  verbs: [list, watch]
- apiGroups: [""]
  resources: [configmaps]  # the random part of an application's passwords, and the records of rotations
  verbs: [get, create]
{{- if .Values.watchSecrets }}
- apiGroups: [""]
  resources: [secrets]  # likewise
  verbs: [list, watch]
{{- end }}
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles, rolebindings]  # for databases, which write down who leads them
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [endpoints]  # where they do so: what the operator grants it must have itself
  verbs: [get, list, watch, create, patch]
{{- if include "scalableapp.openShift" . }}
- apiGroups: [""]
  resources: [endpoints/restricted]  # OpenShift requires it of Endpoints with a pod's address
  verbs: [create]
{{- end }}
- apiGroups: [batch]
  resources: [jobs, cronjobs]  # migrations, and jobs on a schedule
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [batch]
  resources: [cronjobs/status]  # a schedule continues after a handover of regions
  verbs: [patch]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [gateway.networking.k8s.io]  # harmless where the Gateway API is not installed
  resources: [gateways, httproutes]
  verbs: [get, list, watch, create, patch, delete]
{{- if not (or .Values.watchNamespaces (.Values.exposure).gatewayClassName (.Values.exposure).gateway) }}
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses]  # to take the only one
  verbs: [list]
{{- end }}
{{- with (.Values.exposure).tlsSecretNames }}
- apiGroups: [""]
  resources: [secrets]
  resourceNames: {{ toJson . }}
  verbs: [get]
{{- end }}
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [get, list, watch, patch]  # web pods that got other resources in place: the template follows
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch, delete]  # annotations tell edges of their epoch; members are replaced in order
- apiGroups: [""]
  resources: [pods/resize]  # other resources for web pods that run
  verbs: [patch]
{{- if include "scalableapp.watchesNodeLeases" . }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]  # those of the kubelets, in kube-node-lease
  verbs: [list, watch]
- apiGroups: [""]
  resources: [pods/status]  # the Ready condition of pods on a lost node
  verbs: [patch]
{{- end }}
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [""]
  resources: [events]  # of pods that wait without a reason in their status
  verbs: [list]
{{- if .Values.chaos.enabled }}
- apiGroups: [scalableapp.dev]
  resources: [chaosruns]  # those that go on: condition ChaosRunning
  verbs: [list, watch]
{{- end }}
{{- if and .Values.chaos.enabled (or .Values.chaos.nodeFaults .Values.chaos.networkPolicies) }}
- apiGroups: [scalableapp.dev]
  resources: [chaosruns]  # those that were deleted while nobody was there to give back what they held
  verbs: [list, patch]
{{- end }}
{{- if and .Values.chaos.enabled .Values.chaos.networkPolicies }}
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [list, delete]
{{- end }}
{{- end }}
