{{- if and .Values.chaos.enabled .Values.chaos.alerts.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "scalableapp.fullname" . }}-chaos
  namespace: {{ .Release.Namespace }}
  labels:
    {{- with .Values.chaos.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- include "scalableapp.labels" (dict "root" $ "component" "chaos") | nindent 4 }}
spec:
  groups:
    - name: scalableapp-chaos
      rules:
        - alert: ScalableAppChaosFaultNotReverted
          expr: sum(increase(scalableapp_chaos_leftovers_total{result="Left"}[5m])) > 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: A chaos fault cannot be reverted
            description: >-
              A node may be cordoned, cut off or without power, or a NetworkPolicy left, past the end of its run. The log
              of the chaos controller says which, and why.
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppChaosFaultNotReverted") | nindent 12 }}
        - alert: ScalableAppChaosRunFailed
          expr: sum by (namespace, app) (increase(scalableapp_chaos_runs_total{verdict="Failed"}[1h])) > 0
          labels: {severity: warning}
          annotations:
            summary: A chaos run of {{ "{{ $labels.namespace }}/{{ $labels.app }}" }} has failed
            description: The application did not meet the expectations of the experiment.
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppChaosRunFailed") | nindent 12 }}
        - alert: ScalableAppChaosScheduleMissed
          expr: >-
            sum by (namespace, schedule, reason)
            (increase(scalableapp_chaos_schedule_missed_total{reason=~"TooLate|Overtaken"}[1h])) > 0
          labels: {severity: info}
          annotations:
            summary: ChaosSchedule {{ "{{ $labels.namespace }}/{{ $labels.schedule }}" }} missed a scheduled run
            description: >-
              The chaos controller was down for longer than startingDeadlineSeconds (TooLate), or it was down or another run
              was active until the next scheduled time (Overtaken).
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppChaosScheduleMissed") | nindent 12 }}
        - alert: ScalableAppChaosScheduleNeedsAttention
          expr: max by (namespace, name, reason) (scalableapp_chaos_schedule_problem) > 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: ChaosSchedule {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} needs attention ({{ "{{ $labels.reason }}" }})
            description: The schedule has stopped, its last run failed, or its runs prove nothing. Its conditions say which.
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppChaosScheduleNeedsAttention") | nindent 12 }}
        - alert: ScalableAppChaosProvesNothing
          expr: >-
            (sum by (namespace, app) (increase(scalableapp_chaos_runs_total{verdict="Inconclusive"}[1w])) > 1.5)
            unless (sum by (namespace, app) (increase(scalableapp_chaos_runs_total{verdict!="Inconclusive"}[1w])) > 0)
          labels: {severity: warning}
          annotations:
            summary: No chaos run of {{ "{{ $labels.namespace }}/{{ $labels.app }}" }} has been conclusive for a week
            description: There were at least two runs, and all were Inconclusive, so the application's resilience is not verified.
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppChaosProvesNothing") | nindent 12 }}
        - alert: ScalableAppChaosAbsent
          expr: absent(leader_election_master_status{name="scalableapp-chaos"} == 1)
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The chaos controller is not running
            description: Scheduled experiments do not run, and only the operator can revert an active fault.
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppChaosAbsent") | nindent 12 }}
{{- end }}
