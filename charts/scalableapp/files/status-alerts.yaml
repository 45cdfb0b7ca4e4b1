# Alerts about whatever an application's status reports, and about metrics that other alerts need.
# Their five-minute ranges keep a restart of the operator from starting the wait again.
- alert: ScalableAppJobFailing
  expr: max by (namespace, name) (last_over_time(scalableapp_condition{type="JobsSucceeded"}[5m])) == 0
  explainedBy: [Down]
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: "A job of {{ $labels.namespace }}/{{ $labels.name }} fails"
    description: "Its last run failed, or cannot start. The condition JobsSucceeded names the job."
- alert: ScalableAppWarning
  expr: >-
    max by (namespace, name, reason) (last_over_time(scalableapp_warning{reason!~"$EXCEPTIONS"}[5m]))
    unless on (namespace, name, reason) label_replace(
      ALERTS{alertname=~"ScalableApp(BackupVolume|Bucket|Volume)AlmostFull", alertstate="firing"}, "reason", "VolumeAlmostFull", "", "")
  for: 1h
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} has had the warning {{ $labels.reason }} for an hour"
    description: "Its message in the status has the remedy."
# A failed migration can stall an application for days while the previous release serves, so it hides only its own condition.
- alert: ScalableAppConditionFalse
  expr: >-
    max by (namespace, name, type) (last_over_time(scalableapp_condition{type!~"$EXCEPTIONS"}[5m])) == 0
    unless on (namespace, name) scalableapp:errors_expected
    unless on (namespace, name) (ALERTS{alertname=~"ScalableApp(NotReady|Stalled)", alertstate="firing"}
      unless on (namespace, name) scalableapp_condition{type="Migrated"} == 0)
    unless on (namespace, name, type) scalableapp_condition{type="Migrated"}
  explainedBy: [Down, RegionsOutOfSync]
  for: 1h
  labels: {severity: warning}
  annotations:
    summary: "The condition {{ $labels.type }} of {{ $labels.namespace }}/{{ $labels.name }} has been False for an hour"
    description: "Its message in the status has the cause."
# One series for each source that an application should have and lacks. A condition that is Unknown counts as a source.
# Where each ready pod should report, one silent pod is enough.
- record: scalableapp:missing_metrics
  expr: >-
    group by (namespace, name, source) (
      label_replace(last_over_time(scalableapp_ready_pods{tier="loadBalancer"}[5m]) > 0
        unless on (namespace, name) count by (namespace, name) (
          group by (namespace, name, pod) (haproxy_frontend_http_responses_total{tier="loadBalancer", proxy="public"}))
          >= min by (namespace, name) (last_over_time(scalableapp_ready_pods{tier="loadBalancer"}[5m])),
        "source", "LoadBalancerMetrics", "", "")
      or label_replace(scalableapp_ready_pods{tier="loadBalancer"} > 0
        unless on (namespace, name) scalableapp_timed_responses_total
        unless on (namespace, name) scalableapp:errors_expected,
        "source", "ResponseCounts", "", "")
      or label_replace(last_over_time(scalableapp_ready_pods{tier="queue"}[5m]) > 0
        unless on (namespace, name) rabbitmq_detailed_queue_messages{tier="queue"}
        or count by (namespace, name) (min by (namespace, name, pod) (up{tier="queue"}) == 1)
          < min by (namespace, name) (last_over_time(scalableapp_ready_pods{tier="queue"}[5m])),
        "source", "QueueMetrics", "", "")
      or label_replace(last_over_time(scalableapp_ready_pods{tier=~"database|sharding|pooler|cache"}[5m]) > 0
        and on (namespace, name) last_over_time(scalableapp_exporters_enabled[5m])
        unless on (namespace, name, tier) count by (namespace, name, tier) ({__name__=~"pg_up|pgbouncer_up|redis_up"} == 1)
          >= min by (namespace, name, tier) (last_over_time(scalableapp_ready_pods[5m])),
        "source", "ExporterMetrics", "", "")
      or label_replace(last_over_time(scalableapp_ready_pods{tier="database"}[5m]) > 0
        unless on (namespace, name) (label_replace(up{tier="database"}, "persistentvolumeclaim", "data-$1", "pod", "(.+)")
          and on (namespace, persistentvolumeclaim) kubelet_volume_stats_capacity_bytes),
        "source", "VolumeMetrics", "", "")
      or label_replace(last_over_time(scalableapp_ready_pods{tier=~"loadBalancer|cdn|pooler"}[5m]) > 0
        unless on (namespace) container_cpu_usage_seconds_total{container=~"haproxy|pgbouncer|nginx"},
        "source", "CPUMetrics", "", "")
      or label_replace(last_over_time(scalableapp_condition[5m]) == -1 unless on (namespace, name) scalableapp:errors_expected,
        "source", "$1", "type", "(.+)"))
- alert: ScalableAppMetricsMissing
  expr: count by (namespace, name) (scalableapp:missing_metrics{source!~"$IGNORED"})
  explainedBy: [Down]
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: "Some alerts about {{ $labels.namespace }}/{{ $labels.name }} cannot fire"
    description: >-
      Prometheus has no data for:
      {{- range printf "scalableapp:missing_metrics{namespace='%s', name='%s', source!~'$IGNORED'}" $labels.namespace $labels.name
      | query | sortByLabel "source" }} {{ .Labels.source }}{{ end }}.
