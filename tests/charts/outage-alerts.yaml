# Outages as visitors see them: hangs, probes, a scrape interval of a minute, and one page for one cause.
rule_files: [rules.yaml]
evaluation_interval: 30s
group_eval_order: [scalableapp-outages, scalableapp-availability, scalableapp-tiers]
tests:
  - name: with one scrape a minute, a hang pages at its first report, total failure within three minutes, and a failover never
    interval: 1m
    input_series:
      - {series: 'scalableapp_hanging{namespace="ns", name="hangs"}', values: '_x6 1x14'}
      - {series: 'scalableapp_hanging{namespace="ns", name="maintained"}', values: '_x6 1x14'}
      - {series: 'scalableapp_maintenance{namespace="ns", name="maintained"}', values: '1x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="fails", result="answered"}', values: '0+600x5 3000x14'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="fails", result="failed"}', values: '0x5 600+600x14'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="older", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+600x5 3000x14'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="older", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x5 600+600x14'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="failover", result="answered"}', values: '0+600x5 3200+600x14'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="failover", result="failed"}', values: '0x5 400x14'}
      # Somebody cancels an export twice on an idle site.
      - {series: 'scalableapp_requests_total{namespace="ns", name="exports", result="answered"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="exports", result="failed"}', values: '0x5 1 2x13'}
      - {series: 'scalableapp_abandoned_requests_total{namespace="ns", name="exports"}', values: '0x5 1 2x13'}
      # The counter of a balancer that is gone ends with errors.
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="replaced", tier="loadBalancer", proxy="public", code="5xx", pod="a"}', values: '0x5 600 stale'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="replaced", tier="loadBalancer", proxy="public", code="2xx", pod="b"}', values: '0+6x20'}
    promql_expr_test:
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppDown", alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{name="hangs"}', value: 1}]
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppDown", alertstate="firing"})'
        eval_time: 7m30s
        exp_samples: [{labels: '{name="hangs"}', value: 1}, {labels: '{name="fails"}', value: 1}, {labels: '{name="older"}', value: 1}]
      - expr: 'count by (name) (max_over_time(ALERTS{namespace="ns", severity="critical", alertstate="firing"}[20m]))'
        eval_time: 20m
        exp_samples: [{labels: '{name="hangs"}', value: 1}, {labels: '{name="fails"}', value: 1}, {labels: '{name="older"}', value: 1}]
  - name: a hang goes on paging while no operator leads, and ends with the next report
    interval: 30s
    input_series:
      - {series: 'scalableapp_hanging{namespace="ns", name="hangs"}', values: '1x4 stale'}
      - {series: 'scalableapp_in_service{namespace="ns", name="hangs"}', values: '1x4 stale _x9 1x5'}
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x4 stale _x9 1x5'}
    promql_expr_test:
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppDown", alertstate="firing"})'
        eval_time: 7m
        exp_samples: [{labels: '{name="hangs"}', value: 1}]
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppDown", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
  - name: probes hide no errors and are none, and HAProxy's counters stand in where the operator has none
    interval: 30s
    input_series:
      - {series: 'scalableapp_requests_total{namespace="ns", name="quiet", result="answered"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="quiet", result="failed"}', values: '0+15x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="quiet", result="probe"}', values: '0+60x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="quiet", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+60x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="quiet", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+15x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="idle", result="answered"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="idle", result="failed"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="idle", result="probe"}', values: '0+9x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="idle", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+9x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="unpolled", result="answered"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="unpolled", result="failed"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="unpolled", result="probe"}', values: '0x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="unpolled", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+15x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="uploads", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+3000x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="uploads", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+30x20'}
      - {series: 'scalableapp_timed_responses_total{namespace="ns", name="uploads"}', values: '0+30x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="given-up", result="answered"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="given-up", result="failed"}', values: '0+1x20'}
      - {series: 'scalableapp_abandoned_requests_total{namespace="ns", name="given-up"}', values: '0+1x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="once", result="answered"}', values: '0x20'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="once", result="failed"}', values: '0x2 1x17'}
      - {series: 'scalableapp_abandoned_requests_total{namespace="ns", name="once"}', values: '0x2 1x17'}
    promql_expr_test:
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppDown", alertstate="firing"})'
        eval_time: 2m
        exp_samples: [{labels: '{name="quiet"}', value: 1}, {labels: '{name="unpolled"}', value: 1}, {labels: '{name="given-up"}', value: 1}]
      - expr: 'count by (name) (max_over_time(ALERTS{namespace="ns", severity="critical", alertstate="firing"}[10m]))'
        eval_time: 10m
        exp_samples: [{labels: '{name="quiet"}', value: 1}, {labels: '{name="unpolled"}', value: 1}, {labels: '{name="given-up"}', value: 1}]
  - name: a fifth of the requests fail, and one alert pages, whichever is first
    interval: 30s
    input_series:
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="strict"}', values: '99.99x200'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="strict", result="answered"}', values: '0+1000x59 60000+800x140'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="strict", result="failed"}', values: '0x60 200+200x139'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="lenient"}', values: '99x200'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="lenient", result="answered"}', values: '0+1000x59 60000+800x140'}
      - {series: 'scalableapp_requests_total{namespace="ns", name="lenient", result="failed"}', values: '0x60 200+200x139'}
    promql_expr_test:
      - expr: 'count by (name, alertname) (max_over_time(ALERTS{namespace="ns", alertstate="firing"}[100m]))'
        eval_time: 100m
        exp_samples: [{labels: '{name="strict", alertname="ScalableAppErrorBudgetFastBurn"}', value: 1}, {labels: '{name="lenient", alertname="ScalableAppErrorRateHigh"}', value: 1}]
  - name: a cluster that is added to two regions pages only once it has a shard
    interval: 1m
    input_series:
      - {series: 'scalableapp_regions_in_sync{namespace="ns", name="grows"}', values: '0x30'}
      - {series: 'scalableapp_regions_await_empty_clusters{namespace="ns", name="grows"}', values: '1x19 stale'}
    promql_expr_test:
      - expr: 'count by (name) (max_over_time(ALERTS{namespace="ns", severity="critical", alertstate="firing"}[19m]))'
        eval_time: 19m
        exp_samples: []
      - expr: 'count by (name) (max_over_time(ALERTS{namespace="ns", severity="critical", alertstate="firing"}[1m]))'
        eval_time: 26m
        exp_samples: [{labels: '{name="grows"}', value: 1}]
  - name: one pod that is silent while its peers report is missing
    interval: 1m
    input_series:
      - {series: 'scalableapp_ready_pods{namespace="ns", name="database", tier="database"}', values: '2x20'}
      - {series: 'scalableapp_exporters_enabled{namespace="ns", name="database"}', values: '1x20'}
      - {series: 'pg_up{namespace="ns", name="database", tier="database", pod="a"}', values: '1x20'}
      - {series: 'pg_up{namespace="ns", name="database", tier="database", pod="b"}', values: '1x9 0x10'}
      - {series: 'scalableapp_ready_pods{namespace="ns", name="shards", tier="sharding"}', values: '2x20'}
      - {series: 'scalableapp_exporters_enabled{namespace="ns", name="shards"}', values: '1x20'}
      - {series: 'pg_up{namespace="ns", name="shards", tier="sharding", pod="a"}', values: '1x20'}
      - {series: 'pg_up{namespace="ns", name="shards", tier="sharding", pod="b"}', values: '1x9 stale'}
      - {series: 'scalableapp_ready_pods{namespace="ns", name="cache", tier="cache"}', values: '2x20'}
      - {series: 'scalableapp_exporters_enabled{namespace="ns", name="cache"}', values: '1x20'}
      - {series: 'redis_up{namespace="ns", name="cache", tier="cache", pod="a"}', values: '1x20'}
      - {series: 'redis_up{namespace="ns", name="cache", tier="cache", pod="b"}', values: '1x9 0x10'}
      - {series: 'scalableapp_ready_pods{namespace="ns", name="broker", tier="queue"}', values: '2x20'}
      - {series: 'scalableapp_exporters_enabled{namespace="ns", name="broker"}', values: '1x20'}
      - {series: 'up{namespace="ns", name="broker", tier="queue", pod="a"}', values: '1x20'}
      - {series: 'up{namespace="ns", name="broker", tier="queue", pod="b"}', values: '1x9 0x10'}
      - {series: 'rabbitmq_detailed_queue_messages{namespace="ns", name="broker", tier="queue"}', values: '0x20'}
      - {series: 'scalableapp_ready_pods{namespace="ns", name="balancer", tier="loadBalancer"}', values: '2x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="balancer", tier="loadBalancer", proxy="public", code="2xx", pod="a"}', values: '0x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="balancer", tier="loadBalancer", proxy="public", code="2xx", pod="b"}', values: '0x9 stale'}
    promql_expr_test:
      - expr: 'count by (name, source) (scalableapp:missing_metrics{source=~"(Exporter|Queue|LoadBalancer)Metrics"})'
        eval_time: 8m
        exp_samples: []
      - expr: 'count by (name, source) (scalableapp:missing_metrics{source=~"(Exporter|Queue|LoadBalancer)Metrics"})'
        eval_time: 12m
        exp_samples: [{labels: '{name="database", source="ExporterMetrics"}', value: 1}, {labels: '{name="shards", source="ExporterMetrics"}', value: 1}, {labels: '{name="cache", source="ExporterMetrics"}', value: 1}, {labels: '{name="broker", source="QueueMetrics"}', value: 1}, {labels: '{name="balancer", source="LoadBalancerMetrics"}', value: 1}]
  - name: a volume that is almost full sends one message
    interval: 1m
    input_series:
      - {series: 'scalableapp_warning{namespace="ns", name="database", reason="VolumeAlmostFull"}', values: '1x70'}
      - {series: 'scalableapp_warning{namespace="ns", name="backups", reason="VolumeAlmostFull"}', values: '1x70'}
      - {series: 'scalableapp_backup_used_percent{namespace="ns", name="backups"}', values: '85x70'}
    promql_expr_test:
      - expr: 'count by (name, alertname) (ALERTS{namespace="ns", alertstate="firing"})'
        eval_time: 70m
        exp_samples:
          - {labels: '{name="database", alertname="ScalableAppWarning"}', value: 1}
          - {labels: '{name="backups", alertname="ScalableAppBackupVolumeAlmostFull"}', value: 1}
