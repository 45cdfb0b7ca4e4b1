{{- if .Values.chaos.enabled }}
{{- /* A process and an account of its own: it has to outlive the operator that it may kill, and neither needs the
       other's rights. */ -}}
{{- $args := list (printf "--probe-image=%s" (include "scalableapp.image" .)) -}}
{{- if .Values.chaos.nodeFaults }}{{ $args = append $args "--node-faults" }}{{ end -}}
{{- if .Values.chaos.operatorKill }}{{ $args = append $args "--operator-kill" }}{{ end -}}
{{- if .Values.chaos.networkPolicies }}{{ $args = append $args "--network-policies" }}{{ end -}}
{{- if .Values.chaos.containerKill }}{{ $args = append $args "--container-kill" }}{{ end -}}
{{- if .Values.chaos.freeze }}{{ $args = append $args "--freeze" }}{{ end -}}
{{- if .Values.chaos.dependencyFaults }}{{ $args = append $args "--dependency-faults" }}{{ end -}}
{{- if .Values.chaos.sharedNodes }}{{ $args = append $args "--shared-nodes" }}{{ end -}}
{{- if and (or .Values.chaos.powerCommand .Values.chaos.networkCommand) (not .Values.chaos.nodeFaults) }}
{{- fail "chaos.powerCommand and chaos.networkCommand switch nodes: set chaos.nodeFaults=true as well" }}
{{- end -}}
{{- with .Values.chaos.powerCommand }}{{ $args = append $args (printf "--power-command=%s" . | quote) }}{{ end -}}
{{- with .Values.chaos.networkCommand }}{{ $args = append $args (printf "--network-command=%s" . | quote) }}{{ end -}}
{{- $own := deepCopy .Values.chaos -}}
{{- with (.Values.chaos.webhook).secretName }}
{{- /* Optional, because a missing Secret must not keep the controller from reverting a fault. */ -}}
{{- $args = append $args "--webhook-secret=/etc/scalableapp/webhook" -}}
{{- $_ := set $own "extraVolumes" (append ($own.extraVolumes | default list) (dict "name" "scalableapp-webhook" "secret" (dict "secretName" . "optional" true))) -}}
{{- $_ := set $own "extraVolumeMounts" (append ($own.extraVolumeMounts | default list) (dict "name" "scalableapp-webhook" "mountPath" "/etc/scalableapp/webhook" "readOnly" true)) -}}
{{- end -}}
{{ include "scalableapp.deployment" (dict "root" $ "component" "chaos" "replicas" .Values.chaos.replicas "resources" .Values.chaos.resources "args" $args "own" $own) }}
---
{{ include "scalableapp.account" (dict "root" $ "component" "chaos") }}
{{ include "scalableapp.grant" (dict "root" $ "component" "chaos" "rules" "scalableapp.chaosRules") }}
{{- if or .Values.chaos.nodeFaults .Values.chaos.networkPolicies .Values.chaos.freeze }}
{{- $ends := dict "root" $ "component" "chaos-end" "program" "chaos" "restartPolicy" "OnFailure" "resources" .Values.chaos.resources "own" .Values.chaos }}
---
# Before the release goes: nobody would be left to take back what a fault holds.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "scalableapp.fullname" . }}-chaos-end
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" $ends | nindent 4 }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  activeDeadlineSeconds: 240
  template:
    {{- include "scalableapp.pod" (set $ends "args" (concat $args (list "--abort-all" "--leader-elect=false"))) }}
{{- end }}
---
# Nodes have no namespace: their zone label is all that is read{{ if .Values.chaos.nodeFaults }}, and a fault marks them{{ end }}.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "scalableapp.fullname" . }}-chaos-nodes
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "chaos") | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get{{ if .Values.chaos.nodeFaults }}, list, patch{{ end }}]
{{- if or .Values.chaos.powerCommand .Values.chaos.networkCommand }}
  - apiGroups: [""]
    resources: [pods]  # of all namespaces: who else loses a node that the driver switches
    verbs: [list]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "scalableapp.fullname" . }}-chaos-nodes
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "chaos") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "scalableapp.fullname" . }}-chaos-nodes
subjects:
  - kind: ServiceAccount
    name: {{ include "scalableapp.fullname" . }}-chaos
    namespace: {{ .Release.Namespace }}
{{- if .Values.chaos.operatorKill }}
---
# For OperatorKill: the operator's pods, and who of them leads.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "scalableapp.fullname" . }}-chaos-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "chaos") | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, delete]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [scalableapp-operator]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "scalableapp.fullname" . }}-chaos-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "chaos") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "scalableapp.fullname" . }}-chaos-operator
subjects:
  - kind: ServiceAccount
    name: {{ include "scalableapp.fullname" . }}-chaos
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}

{{- define "scalableapp.chaosRules" -}}
- apiGroups: [scalableapp.dev]
  resources: [chaosexperiments, chaosschedules]
  verbs: [get, list, watch]
- apiGroups: [scalableapp.dev]
  resources: [chaosruns]  # deleted: those beyond a schedule's history; patched: those that are replaced
  verbs: [get, list, watch, create, delete, patch]
- apiGroups: [scalableapp.dev]
  resources: [chaosexperiments/status, chaosruns/status, chaosschedules/status]
  verbs: [patch]
- apiGroups: [scalableapp.dev]
  resources: [scalableapps]
  verbs: [get]
- apiGroups: [""]
  resources: [pods]  # made: the probe; deleted: the probe and the targets
  verbs: [get, list, create, delete, watch{{ if .Values.chaos.containerKill }}, patch{{ end }}]
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
- apiGroups: [metrics.k8s.io]
  resources: [pods]  # a LoadRamp names the tier that reached its CPU limit
  verbs: [list]
- apiGroups: [apps]
  resources: [deployments, statefulsets]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [list]
{{- if .Values.chaos.nodeFaults }}
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
{{- end }}
{{- if .Values.chaos.freeze }}
- apiGroups: [""]
  resources: [pods/ephemeralcontainers]  # confined by the policy in chaos-freeze.yaml
  verbs: [patch]
{{- end }}
{{- if .Values.chaos.networkPolicies }}
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, create, delete]
{{- end }}
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
{{- end }}
