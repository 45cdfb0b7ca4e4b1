{{- if (.Values.alerts).enabled }}
{{- /* One cause sends one message: an alert is silent while one in its `explainedBy` fires for the same application. */}}
{{- $explained := `unless on (namespace, name) ALERTS{alertname=~"ScalableApp(%s)", alertstate="firing"}` }}
{{- $unlessDown := printf $explained "Down" }}
{{- $ignored := .Values.alerts.ignore | default list }}
{{- $exceptions := concat (.Files.Get "files/alert-exceptions.yaml" | fromYamlArray) $ignored }}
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
          expr: >-
            max by (namespace, name) (scalableapp_ready) == 0
            unless on (namespace, name) scalableapp_canary_step{step="Testing"}
            unless on (namespace, name) scalableapp_stalled == 1
            {{ $unlessDown }}
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: '{{ "{{ $labels.namespace }}/{{ $labels.name }}" }} has not been Ready for ten minutes'
            description: "The application does not match its spec. Old pods may still be serving."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppNotReady") | nindent 12 }}
        - alert: ScalableAppStalled
          expr: >-
            max by (namespace, name) (scalableapp_stalled) == 1
            unless on (namespace, name) scalableapp_canary_step{step=~"Withdrawing|Withdrawn"}
            {{ $unlessDown }}
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: '{{ "{{ $labels.namespace }}/{{ $labels.name }}" }} is stalled'
            description: "Retries will not fix it. Correct the spec, or the dependency that the Stalled condition names."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppStalled") | nindent 12 }}
        - alert: ScalableAppReleaseWithdrawn
          expr: max by (namespace, name) (scalableapp_canary_step{step="Withdrawn"}) == 1
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: A release of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} was withdrawn
            description: "The previous release serves. Apply a corrected release, or the previous one."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppReleaseWithdrawn") | nindent 12 }}
        - alert: ScalableAppCircuitOpen
          expr: >-
            max by (namespace, name) (scalableapp_circuit_open) == 1
            unless on (namespace, name) scalableapp:errors_expected
            {{ $unlessDown }}
          for: 3m
          labels: {severity: critical}
          annotations:
            summary: A circuit breaker of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} is open
            description: "The web pods return errors, so the load balancer rejects requests."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppCircuitOpen") | nindent 12 }}
        - alert: ScalableAppAutoscalerOff
          expr: >-
            max by (namespace, name) (scalableapp_autoscaling_active) == 0
            unless on (namespace, name) scalableapp:errors_expected
            {{ $unlessDown }}
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: '{{ "{{ $labels.namespace }}/{{ $labels.name }}" }} does not scale'
            description: "The autoscaler has no CPU metrics, so the number of pods does not follow the load."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppAutoscalerOff") | nindent 12 }}
        - alert: ScalableAppBucketAlmostFull
          expr: max by (namespace, name) (scalableapp_bucket_used_percent) >= 80
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The bucket of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} is almost full
            description: "Uploads fail once it is full. Raise bucket.storage.sizeGiB, or delete files."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppBucketAlmostFull") | nindent 12 }}
        - alert: ScalableAppBackupOld
          expr: >-
            max by (namespace, name) (scalableapp_backup_current) == 0
            {{ $unlessDown }}
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: The database of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} has no current backup
            description: "Backups fail or do not start. A restore has to replay more WAL, or is impossible."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppBackupOld") | nindent 12 }}
        - alert: ScalableAppShardBackupBroken
          expr: max by (namespace, name) (scalableapp_shards_backed_up) == 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A cluster of shards of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} is not backed up
            description: "Its backups, its WAL archive or its rehearsals fail."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppShardBackupBroken") | nindent 12 }}
        - alert: ScalableAppRegionsOutOfSync
          expr: >-
            max by (namespace, name) (scalableapp_regions_in_sync) == 0
            unless on (namespace, name) scalableapp_tier_starting{tier="geo"}
            unless on (namespace, name) scalableapp_regions_await_empty_clusters
            {{ $unlessDown }}
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: The standby region of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} does not follow
            description: "A failover would lose the writes since it last caught up."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppRegionsOutOfSync") | nindent 12 }}
        - alert: ScalableAppArchiveBroken
          expr: max by (namespace, name) (scalableapp_archive_healthy) == 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: The WAL archive of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} is stalled or has a gap
            description: "Recent writes cannot be restored, and the primary refuses writes before the waiting WAL fills its volume. Make the repository reachable, raise database.storage.sizeGiB, or set database.backup.whenStalled to KeepServing."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppArchiveBroken") | nindent 12 }}
        - alert: ScalableAppRehearsalFailed
          expr: max by (namespace, name) (scalableapp_rehearsal_passed) == 0
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: The last restore rehearsal of {{ "{{ $labels.namespace }}/{{ $labels.name }}" }} failed
            description: "The newest backup could not be restored, or the query failed in the restored copy."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppRehearsalFailed") | nindent 12 }}
        - alert: ScalableAppOperatorBehind
          expr: >-
            rate(workqueue_queue_duration_seconds_sum{controller="scalableapp"}[5m])
            / rate(workqueue_queue_duration_seconds_count{controller="scalableapp"}[5m]) > 5
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The operator is falling behind
            description: "Reconciles wait more than 5 s on average, so workers scale late."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppOperatorBehind") | nindent 12 }}
        - alert: ScalableAppOperatorAbsent
          expr: absent(leader_election_master_status{name="scalableapp-operator"} == 1)
          for: 10m
          labels: {severity: critical}
          annotations:
            summary: No operator is running as leader
            description: "Applications keep running, but they are not repaired, and an outage without a load balancer goes unnoticed."
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" "ScalableAppOperatorAbsent") | nindent 12 }}
    {{- range $group, $file := dict "outages" "outage-rules" "status" "status-alerts" "tiers" "tier-alerts" "availability" "availability-rules" }}
    - name: scalableapp-{{ $group }}
      {{- if eq $group "outages" }}
      interval: 30s
      {{- end }}
      rules:
        {{- $text := $.Files.Get (printf "files/%s.yaml" $file) }}
        {{- /* `and` ends the rate of a pod that is gone. */}}
        {{- $text = regexReplaceAll `recent_rate\(([^()]+)\)` $text "(rate(${1}[1m]) or irate(${1}[5m]) and ${1})" }}
        {{- range $text | replace "$EXCEPTIONS" (join "|" $exceptions) | replace "$IGNORED" (join "|" $ignored) | fromYamlArray }}
        {{- if .record }}
        - record: {{ .record }}
          expr: {{ quote .expr }}
        {{- else }}
        - alert: {{ .alert }}
          {{- if .explainedBy }}
          expr: {{ printf "(%s) %s" .expr (printf $explained (join "|" .explainedBy)) | quote }}
          {{- else }}
          expr: {{ quote .expr }}
          {{- end }}
          for: {{ .for }}
          labels: {{ toJson .labels }}
          annotations:
            {{- toYaml .annotations | nindent 12 }}
            {{- include "scalableapp.runbook" (dict "root" $ "page" "docs/alerts.md" "alert" .alert) | nindent 12 }}
        {{- end }}
        {{- end }}
    {{- end }}
{{- end }}
