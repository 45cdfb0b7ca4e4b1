# When the alerts about applications fire and when they do not, as in alerts.yaml.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: each trouble is told with its application, and only after its time
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x40'}
      - {series: 'scalableapp_ready{namespace="ns", name="shop"}', values: '0x40'}
      - {series: 'scalableapp_ready{namespace="ns", name="blog"}', values: '1x40'}
      - {series: 'scalableapp_ready{namespace="ns", name="slow"}', values: '0x8 1x30'}
      - {series: 'scalableapp_stalled{namespace="ns", name="blog"}', values: '0x40'}
      - {series: 'scalableapp_stalled{namespace="ns", name="stuck"}', values: '1x40'}
      - {series: 'scalableapp_circuit_open{namespace="ns", name="open"}', values: '1x40'}
      - {series: 'scalableapp_autoscaling_active{namespace="ns", name="fixed"}', values: '0x40'}
    promql_expr_test:
      - expr: 'count by (alertname, severity, name) (ALERTS{alertstate="firing"})'
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="ScalableAppStalled", severity="warning", name="stuck"}', value: 1}
          - {labels: '{alertname="ScalableAppCircuitOpen", severity="critical", name="open"}', value: 1}
      - expr: 'count by (alertname, severity, name) (ALERTS{alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="ScalableAppNotReady", severity="warning", name="shop"}', value: 1}
          - {labels: '{alertname="ScalableAppStalled", severity="warning", name="stuck"}', value: 1}
          - {labels: '{alertname="ScalableAppCircuitOpen", severity="critical", name="open"}', value: 1}
          - {labels: '{alertname="ScalableAppAutoscalerOff", severity="warning", name="fixed"}', value: 1}
  - name: a withdrawn release fires, and a long test of one does not
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x30'}
      - {series: 'scalableapp_ready{namespace="ns", name="tested"}', values: '0x30'}
      - {series: 'scalableapp_canary_step{namespace="ns", name="tested", step="Testing"}', values: '1x30'}
      - {series: 'scalableapp_canary_step{namespace="ns", name="bad", step="Withdrawn"}', values: '1x30'}
    promql_expr_test:
      - expr: 'count by (alertname, name) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{alertname="ScalableAppReleaseWithdrawn", name="bad"}', value: 1}]
  - name: a bucket fires before it is full
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x30'}
      - {series: 'scalableapp_bucket_used_percent{namespace="ns", name="roomy"}', values: '75x30'}
      - {series: 'scalableapp_bucket_used_percent{namespace="ns", name="tight"}', values: '80x30'}
    promql_expr_test:
      - expr: 'count by (alertname, name) (ALERTS{alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{alertname="ScalableAppBucketAlmostFull", name="tight"}', value: 1}]
  - name: an operator that waits for the lease is not at work
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x10 0x30'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 25m
        exp_samples: [{labels: '{alertname="ScalableAppOperatorAbsent"}', value: 1}]
  - name: an operator is behind when reconciles wait long, however many there are
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-operator"}', values: '1x40'}
      - {series: 'workqueue_queue_duration_seconds_count{controller="scalableapp", pod="busy"}', values: '0+6000x40'}
      - {series: 'workqueue_queue_duration_seconds_sum{controller="scalableapp", pod="busy"}', values: '0+6000x40'}
      - {series: 'workqueue_queue_duration_seconds_count{controller="scalableapp", pod="late"}', values: '0+600x40'}
      - {series: 'workqueue_queue_duration_seconds_sum{controller="scalableapp", pod="late"}', values: '0+6000x40'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: 'count by (alertname, pod) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{alertname="ScalableAppOperatorBehind", pod="late"}', value: 1}]
