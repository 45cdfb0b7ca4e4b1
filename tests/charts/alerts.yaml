# When each alert of the chart fires and when it does not: `promtool test rules`, beside the rendered rules.yaml (tests/charts/check).
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: the first failed run fires and says of whom, other verdicts do not
    interval: 1m
    input_series:
      - {series: 'scalableapp_chaos_runs_total{namespace="ns", app="shop", verdict="Failed"}', values: '0 0 1+0x100'}
      - {series: 'scalableapp_chaos_runs_total{namespace="ns", app="blog", verdict="Failed"}', values: '0+0x100'}
      - {series: 'scalableapp_chaos_runs_total{namespace="ns", app="blog", verdict="Degraded"}', values: '0+1x100'}
      - {series: 'leader_election_master_status{name="scalableapp-chaos"}', values: '1x100'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: 'count by (alertname, severity, namespace, app) (ALERTS{alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{alertname="ScalableAppChaosRunFailed", severity="warning", namespace="ns", app="shop"}', value: 1}]
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 70m, exp_samples: []}
  - name: what cannot be given back fires after two minutes, what was given back does not
    interval: 1m
    input_series:
      - {series: 'scalableapp_chaos_leftovers_total{result="Left"}', values: '0 0 0+1x30'}
      - {series: 'scalableapp_chaos_leftovers_total{result="Reverted"}', values: '0+1x30'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{alertname="ScalableAppChaosFaultNotReverted", severity="critical"}', value: 1}]
  - name: a missed time is told with its schedule, a freeze is none
    interval: 1m
    input_series:
      - {series: 'scalableapp_chaos_schedule_missed_total{namespace="ns", schedule="weekday", reason="TooLate"}', values: '0 0 1+0x100'}
      - {series: 'scalableapp_chaos_schedule_missed_total{namespace="ns", schedule="frozen", reason="QuietHours"}', values: '0+1x100'}
      - {series: 'scalableapp_chaos_schedule_missed_total{namespace="ns", schedule="frozen", reason="Suspended"}', values: '0+1x100'}
      - {series: 'scalableapp_chaos_schedule_missed_total{namespace="ns", schedule="frozen", reason="CoolDown"}', values: '0+1x100'}
      - {series: 'leader_election_master_status{name="scalableapp-chaos"}', values: '1x100'}
    promql_expr_test:
      - expr: 'count by (alertname, severity, schedule, reason) (ALERTS{alertstate="firing"})'
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="ScalableAppChaosScheduleMissed", severity="info", schedule="weekday", reason="TooLate"}'
            value: 1
  - name: runs that prove nothing are told of where no other run proves anything
    interval: 1h
    input_series:
      - {series: 'scalableapp_chaos_runs_total{namespace="ns", app="shop", verdict="Inconclusive"}', values: '0x5 1x24 2x24 3x200'}
      - {series: 'scalableapp_chaos_runs_total{namespace="ns", app="shop", verdict="Resilient"}', values: '0x260'}
      - {series: 'scalableapp_chaos_runs_total{namespace="ns", app="blog", verdict="Inconclusive"}', values: '0x5 1x24 2x24 3x200'}
      - {series: 'scalableapp_chaos_runs_total{namespace="ns", app="blog", verdict="Resilient"}', values: '0x8 1x250'}
      - {series: 'leader_election_master_status{name="scalableapp-chaos"}', values: '1x260'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20h, exp_samples: []}
      - expr: 'count by (alertname, app) (ALERTS{alertstate="firing"})'
        eval_time: 60h
        exp_samples: [{labels: '{alertname="ScalableAppChaosProvesNothing", app="shop"}', value: 1}]
  - name: a schedule that has stopped fires for as long as that lasts
    interval: 1m
    input_series:
      - {series: 'scalableapp_chaos_schedule_problem{namespace="ns", name="nightly", reason="Stopped"}', values: '1+0x200'}
      - {series: 'leader_election_master_status{name="scalableapp-chaos"}', values: '1x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'count by (alertname, name, reason) (ALERTS{alertstate="firing"})'
        eval_time: 3h
        exp_samples: [{labels: '{alertname="ScalableAppChaosScheduleNeedsAttention", name="nightly", reason="Stopped"}', value: 1}]
  - name: a chaos process that is away is told of
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="scalableapp-chaos"}', values: '1x10 stale'}
      # The operator has this counter too, if it sweeps nodes.
      - {series: 'scalableapp_chaos_leftovers_total{result="Left"}', values: '0x40'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 30m
        exp_samples: [{labels: '{alertname="ScalableAppChaosAbsent"}', value: 1}]
