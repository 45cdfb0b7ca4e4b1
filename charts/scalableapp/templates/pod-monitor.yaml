{{- if (.Values.podMonitor).enabled }}
{{- /* Port names are unique only within a tier, so each endpoint names its tiers. `no-maint` leaves out the server slots without a pod. */}}
{{- $endpoints := list
      (dict "tiers" "loadBalancer" "port" "admin" "params" (dict "no-maint" (list "empty")))
      (dict "tiers" "web|canary|workers" "port" "metrics")
      (dict "tiers" "database|sharding" "port" "patroni")
      (dict "tiers" "database|sharding|pooler|cache" "port" "exporter")
      (dict "tiers" "queue" "port" "metrics")
      (dict "tiers" "queue" "port" "metrics" "path" "/metrics/detailed"
            "params" (dict "family" (list "queue_coarse_metrics" "queue_consumer_count"))) }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "scalableapp.fullname" . }}-applications
  namespace: {{ .Release.Namespace }}
  labels:
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
spec:
  namespaceSelector:
    {{- with .Values.watchNamespaces }}
    matchNames: {{ toJson . }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchExpressions:
      - {key: scalableapp.dev/app, operator: Exists}
  podMetricsEndpoints:
    {{- range $endpoints }}
    - port: {{ .port }}
      path: {{ .path | default "/metrics" }}
      {{- with .params }}
      params: {{ toJson . }}
      {{- end }}
      interval: {{ $.Values.podMonitor.interval | default "30s" }}
      relabelings:
        - {sourceLabels: [__meta_kubernetes_pod_label_scalableapp_dev_tier], action: keep, regex: {{ .tiers | quote }}}
        - {sourceLabels: [__meta_kubernetes_pod_label_scalableapp_dev_tier], targetLabel: tier}
        - {sourceLabels: [__meta_kubernetes_pod_label_scalableapp_dev_app], targetLabel: name}
        - {sourceLabels: [__metrics_path__], targetLabel: metrics_path}
    {{- end }}
{{- end }}
