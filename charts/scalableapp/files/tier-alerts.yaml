# Alerts about the servers of an application. Each waits longer than a rollout or a switchover disturbs its figure.
# The floor of three errors a minute keeps a single failed request on a quiet site from paging.
# Of this alert and the fast burn of the error budget, the one that fires first silences the other.
- alert: ScalableAppErrorRateHigh
  expr: >-
    (scalableapp:errors:rate2m > 0.05) / scalableapp:requests:rate2m > 0.05
    unless on (namespace, name) (ALERTS{alertname="ScalableAppErrorBudgetFastBurn", alertstate="firing"}
      unless on (namespace, name) ALERTS{alertname="ScalableAppErrorRateHigh", alertstate="firing"})
    unless on (namespace, name) scalableapp:errors_expected
    unless on (namespace, name) scalableapp:errors_of_canary
  explainedBy: [Down, CircuitOpen]
  for: 5m
  labels: {severity: critical}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} answers more than 5 % of its requests with an error"
    description: "{{ $value | humanizePercentage }} of the requests get a 5xx or the static response, or are abandoned after a long wait."
- alert: ScalableAppSlow
  expr: >-
    (sum by (namespace, name) (rate(scalableapp_slow_responses_total[5m])) > 0.01)
    / sum by (namespace, name) (rate(scalableapp_timed_responses_total[5m])) > 0.1
  explainedBy: [Down, ErrorRateHigh]
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} is slow"
    description: "{{ $value | humanizePercentage }} of its responses take longer than monitoring.slowMilliseconds."
- alert: ScalableAppReplicationLagHigh
  expr: max by (namespace, name, pod) (pg_replication_lag_seconds{tier=~"database|sharding"}) > 30
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "The standby {{ $labels.namespace }}/{{ $labels.pod }} is {{ $value | humanizeDuration }} behind"
    description: "Reads from it are out of date, and a failover to it takes longer."
- alert: ScalableAppConnectionsNearLimit
  expr: >-
    sum by (namespace, name, pod) (pg_stat_database_numbackends{tier=~"database|sharding"})
    / max by (namespace, name, pod) (pg_settings_max_connections{tier=~"database|sharding"}) > 0.9
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.pod }} uses more than 90 % of max_connections"
    description: "Further pods, as in a rollout or a scale-up, may be unable to connect."
- alert: ScalableAppPoolerClientsWaiting
  expr: sum by (namespace, name) (pgbouncer_pools_client_waiting_connections{tier="pooler"}) > 0
  explainedBy: [Down]
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "Clients of {{ $labels.namespace }}/{{ $labels.name }} wait for a database connection"
    description: "Every connection of a pool has been busy at each scrape."
- alert: ScalableAppCacheTooSmall
  expr: >-
    sum by (namespace, name) (rate(redis_keyspace_misses_total{tier="cache"}[5m]))
    / sum by (namespace, name) (rate(redis_keyspace_misses_total{tier="cache"}[5m]) + rate(redis_keyspace_hits_total{tier="cache"}[5m])) > 0.2
    and sum by (namespace, name) (rate(redis_evicted_keys_total{tier="cache"}[5m])) > 0
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: "The cache of {{ $labels.namespace }}/{{ $labels.name }} evicts keys and misses {{ $value | humanizePercentage }} of its lookups"
    description: "Each miss is a query to the database."
# A long queue does not shrink, a queue is nearly full, or no message has left a short one. Only queues of the spec have a
# maxLength, so a few dead letters fire nothing.
- alert: ScalableAppBacklogGrowing
  expr: >-
    (max by (namespace, name, queue) (rabbitmq_detailed_queue_messages{tier="queue"}) > 100
      >= 0.99 * max by (namespace, name, queue) (rabbitmq_detailed_queue_messages{tier="queue"} offset 2m)
    or max by (namespace, name, queue) (rabbitmq_detailed_queue_messages{tier="queue"})
      >= 0.9 * max by (namespace, name, queue) (last_over_time(scalableapp_queue_max_length[5m]))
    or max by (namespace, name, queue) (rabbitmq_detailed_queue_messages_ready{tier="queue"}
        and rabbitmq_detailed_queue_messages_ready offset 20m > 0 and resets(rabbitmq_detailed_queue_messages_ready[20m]) == 0)
      and on (namespace, name, queue) last_over_time(scalableapp_queue_max_length[5m]))
    unless on (namespace, name) scalableapp_maintenance
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "The queue {{ $labels.queue }} of {{ $labels.namespace }}/{{ $labels.name }} is growing, stuck or full"
    description: "{{ $value }} messages wait, and the workers do not catch up."
- alert: ScalableAppDatabaseRunningOut
  expr: max by (namespace, name, reason) (scalableapp_database_running_out) == 1
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "The database of {{ $labels.namespace }}/{{ $labels.name }} is running out of IDs or keys"
    description: "Writes fail when none are left. The warning {{ $labels.reason }} in the status has the command to run."
- alert: ScalableAppBackupVolumeAlmostFull
  expr: max by (namespace, name, persistentvolumeclaim) (scalableapp_backup_used_percent) >= 80
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "The backups fill {{ $value }} % of the PVC {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}"
    description: "When it is full, backups fail and waiting WAL fills the primary's volume."
- alert: ScalableAppVolumeAlmostFull
  expr: >-
    max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes / kubelet_volume_stats_capacity_bytes)
    * on (namespace, persistentvolumeclaim) group_left (name)
    group by (namespace, name, persistentvolumeclaim) (
      label_replace(up{tier=~"database|sharding|cache|queue", name!=""}, "persistentvolumeclaim", "data-$1", "pod", "(.+)")) > 0.9
  for: 10m
  labels: {severity: critical}
  annotations:
    summary: "The PVC {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} is {{ $value | humanizePercentage }} full"
    description: "Its server stops accepting writes when the volume is full."
- alert: ScalableAppClientsNearLimit
  expr: max by (namespace, name, reason) (scalableapp_warning{reason=~"(Edge|Balancer)NearlyFull|.+ClientsNearLimit"})
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "A server of {{ $labels.namespace }}/{{ $labels.name }} has little room for further clients"
    description: "The warning {{ $labels.reason }} in its status names the field to raise."
- alert: ScalableAppAtMaxReplicas
  expr: max by (namespace, name, reason) (scalableapp_warning{reason="AtMaxReplicas"})
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} needs more pods than it may run"
    description: "The warning AtMaxReplicas in its status names the field to raise."
- alert: ScalableAppRestartOverdue
  expr: max by (namespace, name, reason) (scalableapp_warning{reason="RestartOverdue"})
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "A restart of {{ $labels.namespace }}/{{ $labels.name }} has been pending for 30 days"
    description: "Its pods may lack security fixes. Run kubectl scalableapp restart --pending."
- alert: ScalableAppSecretMissing
  expr: max by (namespace, name, reason) (scalableapp_warning{reason="GeneratedSecretMissing"})
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "A generated Secret of {{ $labels.namespace }}/{{ $labels.name }} has been deleted"
    description: "The warning GeneratedSecretMissing in its status names the Secret to restore."
- alert: ScalableAppNamespaceNotServed
  expr: min by (namespace) (controller_namespace_served) == 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "The namespace {{ $labels.namespace }} is not served"
    description: "A controller cannot list its objects. Restore the namespace's Role, or remove it from watchNamespaces."
# nginx has two workers, and the others have one thread. Throttling shows a CPU limit below that.
- alert: ScalableAppProxyCPUHigh
  expr: >-
    max by (namespace, name, pod) (label_replace(
      rate(container_cpu_usage_seconds_total{container=~"haproxy|pgbouncer|proxy"}[5m]) > 0.8
      or rate(container_cpu_usage_seconds_total{container="nginx"}[5m]) / 2 > 0.8
      or rate(container_cpu_cfs_throttled_periods_total{container=~"haproxy|pgbouncer|proxy|nginx"}[5m])
      / rate(container_cpu_cfs_periods_total{container=~"haproxy|pgbouncer|proxy|nginx"}[5m]) > 0.5,
      "name", "$1", "pod", "(.+)-(edge|lb|pooler|redis|sessions)-.+"))
    and on (namespace, name) scalableapp_ready
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "The proxy in {{ $labels.namespace }}/{{ $labels.pod }} is short of CPU"
    description: "Proxies have no autoscaler, and everything that passes through a saturated one is slow."
