# When the alerts about an application's servers fire, and that a rollout fires none.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: each lasting problem fires its alert, for its own application
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x30'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="errors", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+540x30'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="errors", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+60x30'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="idle", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+1x30'}
      - {series: 'pg_replication_lag_seconds{namespace="ns", name="lag", tier="sharding", pod="lag-pg1-1"}', values: '0+60x30'}
      - {series: 'pg_stat_database_numbackends{namespace="ns", name="connections", tier="database", pod="a", datname="app"}', values: '90x30'}
      - {series: 'pg_stat_database_numbackends{namespace="ns", name="connections", tier="database", pod="a", datname="postgres"}', values: '3x30'}
      - {series: 'pg_settings_max_connections{namespace="ns", name="connections", tier="database", pod="a"}', values: '100x30'}
      - {series: 'pgbouncer_pools_client_waiting_connections{namespace="ns", name="pool", tier="pooler"}', values: '4x30'}
      - {series: 'redis_keyspace_hits_total{namespace="ns", name="small", tier="cache"}', values: '0+600x30'}
      - {series: 'redis_keyspace_misses_total{namespace="ns", name="small", tier="cache"}', values: '0+600x30'}
      - {series: 'redis_evicted_keys_total{namespace="ns", name="small", tier="cache"}', values: '0+600x30'}
      - {series: 'redis_keyspace_hits_total{namespace="ns", name="roomy", tier="cache"}', values: '0+600x30'}
      - {series: 'redis_keyspace_misses_total{namespace="ns", name="roomy", tier="cache"}', values: '0+600x30'}
      - {series: 'redis_evicted_keys_total{namespace="ns", name="roomy", tier="cache"}', values: '0x30'}
      - {series: 'rabbitmq_detailed_queue_messages{namespace="ns", name="backlog", tier="queue", queue="orders"}', values: '0+100x30'}
      - {series: 'rabbitmq_detailed_queue_messages{namespace="ns", name="draining", tier="queue", queue="orders"}', values: '9000-100x30'}
      - {series: 'up{namespace="ns", name="disk", tier="database", pod="disk-pg-0", endpoint="patroni"}', values: '1x30'}
      - {series: 'up{namespace="ns", name="disk", tier="database", pod="disk-pg-0", endpoint="exporter"}', values: '1x30'}
      - {series: 'kubelet_volume_stats_used_bytes{namespace="ns", persistentvolumeclaim="data-disk-pg-0"}', values: '95x30'}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="ns", persistentvolumeclaim="data-disk-pg-0"}', values: '100x30'}
      - {series: 'kubelet_volume_stats_used_bytes{namespace="ns", persistentvolumeclaim="foreign"}', values: '99x30'}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="ns", persistentvolumeclaim="foreign"}', values: '100x30'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'count by (alertname, name) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ScalableAppErrorRateHigh", name="errors"}', value: 1}
          - {labels: '{alertname="ScalableAppReplicationLagHigh", name="lag"}', value: 1}
          - {labels: '{alertname="ScalableAppConnectionsNearLimit", name="connections"}', value: 1}
          - {labels: '{alertname="ScalableAppPoolerClientsWaiting", name="pool"}', value: 1}
          - {labels: '{alertname="ScalableAppCacheTooSmall", name="small"}', value: 1}
          - {labels: '{alertname="ScalableAppBacklogGrowing", name="backlog"}', value: 1}
          - {labels: '{alertname="ScalableAppVolumeAlmostFull", name="disk"}', value: 1}
  - name: an old database and a full backup volume fire, and a volume with room does not
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x30'}
      - {series: 'scalableapp_database_running_out{namespace="ns", name="old", reason="SequenceRunningOut"}', values: '1x30'}
      - {series: 'scalableapp_backup_used_percent{namespace="ns", name="full", persistentvolumeclaim="a"}', values: '80x30'}
      - {series: 'scalableapp_backup_used_percent{namespace="ns", name="roomy", persistentvolumeclaim="b"}', values: '75x30'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'count by (alertname, name) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ScalableAppDatabaseRunningOut", name="old"}', value: 1}
          - {labels: '{alertname="ScalableAppBackupVolumeAlmostFull", name="full"}', value: 1}
  - name: maintenance silences the alerts about web pods and the backlog, and no others
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x30'}
      - {series: 'scalableapp_maintenance{namespace="ns", name="shop"}', values: '1x30'}
      - {series: 'scalableapp_circuit_open{namespace="ns", name="shop"}', values: '1x30'}
      - {series: 'scalableapp_autoscaling_active{namespace="ns", name="shop"}', values: '0x30'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="shop", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+600x30'}
      - {series: 'rabbitmq_detailed_queue_messages{namespace="ns", name="shop", tier="queue", queue="orders"}', values: '0+100x30'}
      - {series: 'pg_replication_lag_seconds{namespace="ns", name="shop", tier="database", pod="shop-pg-1"}', values: '0+60x30'}
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ScalableAppReplicationLagHigh"}', value: 1}
  - name: a rollout of every tier, with restarted counters, a switchover and a cold cache, fires nothing
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x40'}
      - {series: 'scalableapp_ready{namespace="ns", name="shop"}', values: '1x10 0x7 1x22'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="shop", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+600x10 0+600x29'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="shop", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x12 200 400x26'}
      - {series: 'pg_replication_lag_seconds{namespace="ns", name="shop", tier="database", pod="a"}', values: '0x10 _ 120 90 40 0x25'}
      - {series: 'pg_stat_database_numbackends{namespace="ns", name="shop", tier="database", pod="a"}', values: '60x10 95x6 60x22'}
      - {series: 'pg_settings_max_connections{namespace="ns", name="shop", tier="database", pod="a"}', values: '100x40'}
      - {series: 'pgbouncer_pools_client_waiting_connections{namespace="ns", name="shop", tier="pooler"}', values: '0x12 50 50 0x25'}
      - {series: 'redis_keyspace_hits_total{namespace="ns", name="shop", tier="cache"}', values: '0+600x10 0 100 400+600x27'}
      - {series: 'redis_keyspace_misses_total{namespace="ns", name="shop", tier="cache"}', values: '0+10x10 600 1100 1400+10x27'}
      - {series: 'redis_evicted_keys_total{namespace="ns", name="shop", tier="cache"}', values: '0+10x10 0+10x29'}
      - {series: 'rabbitmq_detailed_queue_messages{namespace="ns", name="shop", tier="queue", queue="orders"}', values: '0x10 500+500x5 2500-500x5 0x17'}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertstate="firing"}[40m])', eval_time: 40m, exp_samples: []}
      # The disturbance is large enough to be seen.
      - expr: 'count(max_over_time(ALERTS{alertstate="pending"}[40m]))'
        eval_time: 40m
        exp_samples: [{labels: '{}', value: 7}]
