{{- if (.Values.dashboard).enabled }}
# Grafana's sidecar takes up what carries its label.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "scalableapp.fullname" . }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- toYaml .Values.dashboard.labels | nindent 4 }}
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
data:
  scalableapp.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
  scalableapp-application.json: |
    {{- .Files.Get "files/application-dashboard.json" | nindent 4 }}
{{- end }}
