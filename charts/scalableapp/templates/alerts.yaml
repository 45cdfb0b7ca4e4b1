{{- if (.Values.alerts).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "scalableapp.fullname" . }}-applications
  namespace: {{ .Release.Namespace }}
  labels:
    {{- with .Values.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- include "scalableapp.labels" (dict "root" $ "component" "operator") | nindent 4 }}
spec:
  groups:
    - name: scalableapp-applications
      rules:
        - alert: ScalableAppNotReady
          expr: max by (namespace, name) (scalableapp_ready) == 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: '{{ "{{ $labels.namespace }}/{{ $labels.name }}" }} has not been Ready for ten minutes'
            description: "The application is not as its spec asks for; old pods may still serve."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/status.md" "alert" "ScalableAppNotReady") | nindent 12 }}
        - alert: ScalableAppStalled
          expr: max by (namespace, name) (scalableapp_stalled) == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: '{{ "{{ $labels.namespace }}/{{ $labels.name }}" }} does not get any further without help'
            description: "No retry can heal it: a person has to change the spec, or what it needs."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/status.md" "alert" "ScalableAppStalled") | nindent 12 }}
        - alert: ScalableAppCircuitOpen
          expr: max by (namespace, name) (scalableapp_circuit_open) == 1
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: A circuit breaker of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} answers in its place
            description: "The web pods answer with errors, and visitors get the error of the load balancer."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/status.md" "alert" "ScalableAppCircuitOpen") | nindent 12 }}
        - alert: ScalableAppAutoscalerOff
          expr: max by (namespace, name) (scalableapp_autoscaling_active) == 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: '{{ "{{ $labels.namespace }}/{{ $labels.name }}" }} does not scale'
            description: "The autoscaler does not know how busy its pods are: their number stays as it is, whatever the load."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/status.md" "alert" "ScalableAppAutoscalerOff") | nindent 12 }}
        - alert: ScalableAppOperatorBehind
          expr: >-
            rate(workqueue_queue_duration_seconds_sum{controller="scalableapp"}[5m])
            / rate(workqueue_queue_duration_seconds_count{controller="scalableapp"}[5m]) > 5
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The operator does not keep up
            description: "Reconciles wait more than 5 s on average: workers follow their backlog late."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/status.md" "alert" "ScalableAppOperatorBehind") | nindent 12 }}
        - alert: ScalableAppOperatorAbsent
          expr: absent(leader_election_master_status{name="scalableapp-operator"} == 1)
          for: 10m
          labels: {severity: critical}
          annotations:
            summary: No operator is at work
            description: "Applications go on as they are: nothing is repaired, changed or scaled by their specs."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/status.md" "alert" "ScalableAppOperatorAbsent") | nindent 12 }}
{{- end }}
