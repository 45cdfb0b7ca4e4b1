{{- define "scalableapp.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 40 | trimSuffix "-" -}}
{{- end }}

{{/* The prefix of every object: the release's name, once. */}}
{{- define "scalableapp.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" -}}
{{- else if contains (include "scalableapp.name" .) .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name (include "scalableapp.name" .) | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end }}

{{/* Labels of an object. Argument: dict "root" $ "component" "operator" */}}
{{- define "scalableapp.labels" -}}
{{ include "scalableapp.selector" . }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/part-of: scalableapp
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .root.Chart.Name .root.Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "scalableapp.selector" -}}
app.kubernetes.io/name: {{ include "scalableapp.name" .root }}
app.kubernetes.io/instance: {{ .root.Release.Name }}
app.kubernetes.io/component: {{ .component }}
{{- end }}

{{/* `image.repository`, from `imageRegistry` unless it names a registry itself. */}}
{{- define "scalableapp.repository" -}}
{{- if and .Values.imageRegistry (not (regexMatch "^([^/]*[.:][^/]*|localhost)/" .Values.image.repository)) -}}
{{ trimSuffix "/" .Values.imageRegistry }}/
{{- end -}}
{{ .Values.image.repository }}
{{- end }}

{{- define "scalableapp.image" -}}
{{- if .Values.image.digest -}}
{{ include "scalableapp.repository" . }}@{{ .Values.image.digest }}
{{- else -}}
{{ include "scalableapp.repository" . }}:{{ default .Chart.AppVersion .Values.image.tag }}
{{- end -}}
{{- end }}

{{/* What databases get Patroni from: beside the operator's image, and of its version. */}}
{{- define "scalableapp.patroniImage" -}}
{{- with (.Values.database).patroniImage -}}
{{ . }}
{{- else -}}
{{ regexReplaceAll "[^/]*$" (include "scalableapp.repository" .) "scalableapp-patroni" }}:{{ default .Chart.AppVersion .Values.image.tag }}
{{- end -}}
{{- end }}

{{/* The image of the pods of `bucket`, likewise. */}}
{{- define "scalableapp.bucketImage" -}}
{{- with (.Values.bucket).image -}}
{{ . }}
{{- else -}}
{{ regexReplaceAll "[^/]*$" (include "scalableapp.repository" .) "scalableapp-bucket" }}:{{ default .Chart.AppVersion .Values.image.tag }}
{{- end -}}
{{- end }}

{{/*
Binds a component's rights: one ClusterRole, or a Role in each watched namespace.
Arguments: dict "root" $ "component" "operator" "rules" "<name of a template with the rules>"
*/}}
{{- define "scalableapp.grant" -}}
{{- $name := printf "%s-%s" (include "scalableapp.fullname" .root) .component -}}
{{- $subject := dict "kind" "ServiceAccount" "name" $name "namespace" .root.Release.Namespace -}}
{{- $here := . -}}
{{- range (.root.Values.watchNamespaces | default (list "")) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "Role" "ClusterRole" (ne . "") }}
metadata:
  name: {{ $name }}
  {{- if . }}
  namespace: {{ . }}
  {{- end }}
  labels:
    {{- include "scalableapp.labels" $here | nindent 4 }}
rules:
  {{- include $here.rules $here.root | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "RoleBinding" "ClusterRoleBinding" (ne . "") }}
metadata:
  name: {{ $name }}
  {{- if . }}
  namespace: {{ . }}
  {{- end }}
  labels:
    {{- include "scalableapp.labels" $here | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ ternary "Role" "ClusterRole" (ne . "") }}
  name: {{ $name }}
subjects:
  - {{ toYaml $subject | nindent 4 | trim }}
{{- end }}
{{- end }}

{{/* The account of a component and its right to its own Lease. */}}
{{- define "scalableapp.account" -}}
{{- $name := printf "%s-%s" (include "scalableapp.fullname" .root) .component -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" . | nindent 4 }}
  {{- with .root.Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-lease
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" . | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]  # a create cannot be limited to a name
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [scalableapp-{{ .component }}]
    verbs: [get, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-lease
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-lease
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ .root.Release.Namespace }}
{{- end }}

{{/*
The Deployment of a component.
Arguments: dict "root" $ "component" "operator" "replicas" 2 "resources" {...} "args" [...]
*/}}
{{- define "scalableapp.deployment" -}}
{{- $name := printf "%s-%s" (include "scalableapp.fullname" .root) .component -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "scalableapp.labels" . | nindent 4 }}
spec:
  replicas: {{ .replicas }}
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      {{- include "scalableapp.selector" . | nindent 6 }}
  template:
    {{- include "scalableapp.pod" . }}
{{- end }}

{{/*
Requests and limits without those that somebody took away with null: an upgrade with --reuse-values hands the null on, and
the API server would read it as 0. The default CPU requests yield to a lower limit, which was valid with an earlier release's.
*/}}
{{- define "scalableapp.resources" }}
{{- $kept := dict }}
{{- range $kind, $quantities := . }}
{{- $those := dict }}
{{- range $name, $quantity := $quantities }}
{{- if not (kindIs "invalid" $quantity) }}
{{- $_ := set $those $name $quantity }}
{{- end }}
{{- end }}
{{- if $those }}
{{- $_ := set $kept $kind $those }}
{{- end }}
{{- end }}
{{- $request := dig "requests" "cpu" "" $kept | toString }}
{{- $limit := dig "limits" "cpu" "" $kept | toString }}
{{- if and $limit (has $request (list "50m" "100m")) }}
{{- $millicores := ternary (trimSuffix "m" $limit | float64) (mulf $limit 1000) (hasSuffix "m" $limit) }}
{{- if lt $millicores (trimSuffix "m" $request | float64) }}
{{- $_ := set $kept.requests "cpu" $limit }}
{{- end }}
{{- end }}
{{- toYaml $kept }}
{{- end }}

{{/*
The pod that runs a component, indented for a template under spec. Arguments: those of its Deployment; "program" "chaos"
where the component is named otherwise, and "restartPolicy" "OnFailure" where it ends.
*/}}
{{- define "scalableapp.pod" }}
{{- $values := .root.Values }}
{{- $own := .own | default dict }}
{{- $program := .program | default .component }}
    metadata:
      labels:
        {{- with $values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- include "scalableapp.labels" . | nindent 8 }}
        {{- if and (eq .component "operator") $values.chaos.enabled $values.chaos.operatorKill }}
        scalableapp.dev/chaos: allowed
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: {{ .component }}
        {{- with $values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "scalableapp.fullname" .root }}-{{ $program }}
      {{- with .restartPolicy }}
      restartPolicy: {{ . }}
      {{- end }}
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      {{- with $values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with $values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        {{- if not (include "scalableapp.openShift" .root) }}
        runAsUser: 65532
        runAsGroup: 65532
        {{- end }}
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: {{ .component }}
          image: {{ $own.image | default (include "scalableapp.image" .root) }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          command: [/usr/bin/scalableapp-{{ $program }}]
          terminationMessagePolicy: FallbackToLogsOnError
          args:
            {{- range .args }}
            - {{ . }}
            {{- end }}
            - --log-format={{ $values.log.format }}
            - --log-level={{ $values.log.level }}
            - --listen=:8080
            {{- range $values.watchNamespaces }}
            - --namespace={{ . }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            {{- with $values.transport }}
            - name: KUBE_TRANSPORT
              value: {{ . }}
            {{- end }}
            {{- with $own.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8080}
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
          resources:
            {{- include "scalableapp.resources" .resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          {{- with $own.extraVolumeMounts }}
          volumeMounts:
            {{- toYaml . | nindent 12 }}
          {{- end }}
      {{- with $own.extraVolumes }}
      volumes:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if $values.spreadOverZones }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "scalableapp.selector" $ | nindent 14 }}
        {{- end }}
      {{- end }}
      {{- with $values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}

{{/*
Where an alert's runbook is: a link, where `alerts.runbookBase` says where the documentation is served, else page and
heading. Arguments: dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppStalled"
*/}}
{{- define "scalableapp.runbook" -}}
{{- with (.root.Values.alerts).runbookBase -}}
runbook_url: {{ printf "%s/%s#%s" (trimSuffix "/" .) $.page (lower $.alert) | quote }}
{{- else -}}
runbook: {{ printf "%s, %s" $.page $.alert | quote }}
{{- end -}}
{{- end }}

{{/* Not empty if the cluster assigns user IDs. */}}
{{- define "scalableapp.openShift" -}}
{{- if ternary .Values.openShift (.Capabilities.APIVersions.Has "security.openshift.io/v1") (kindIs "bool" .Values.openShift) }}true{{ end -}}
{{- end }}
