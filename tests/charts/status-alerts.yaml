# The alerts about errors, slow responses, queues, conditions and missing metrics. states_test.py has those about the operator's states.
rule_files: [rules.yaml]
evaluation_interval: 30s
tests:
  - name: most requests fail, also on a quiet site and behind a static response, and a failover or the end of maintenance pages nobody
    interval: 30s
    input_series:
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="quiet", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x10 2+2x29'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="static", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+30x40'}
      - {series: 'scalableapp_abandoned_requests_total{namespace="ns", name="static"}', values: '0x40'}
      - {series: 'scalableapp_static_responses_total{namespace="ns", name="static"}', values: '0x10 30+30x29'}
      # For 40 s, which touch three scrapes.
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="failover", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+300x10 3250 3250 3500+300x27'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="failover", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x10 50 350 400x27'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="failover"}', values: '99.99x40'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="maintained", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+300x24 7200x15'}
      - {series: 'scalableapp_in_service{namespace="ns", name="maintained"}', values: '0x4 stale _x9 0x5 1x19'}
    promql_expr_test:
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppDown", alertstate="firing"})'
        eval_time: 7m30s
        exp_samples: [{labels: '{name="quiet"}', value: 1}, {labels: '{name="static"}', value: 1}]
      - expr: 'count by (name) (max_over_time(ALERTS{namespace="ns", severity="critical", alertstate="firing"}[20m]))'
        eval_time: 20m
        exp_samples: [{labels: '{name="quiet"}', value: 1}, {labels: '{name="static"}', value: 1}]
  - name: the message of an outage names its tiers, and that of missing metrics its sources
    interval: 1m
    input_series:
      - {series: 'scalableapp_tier_down{namespace="ns", name="shop", tier="pooler"}', values: '1x20'}
      - {series: 'scalableapp_tier_down{namespace="ns", name="shop", tier="database"}', values: '1x20'}
      - {series: 'scalableapp_tier_down{namespace="ns", name="shop", tier="web"}', values: '0x20'}
      - {series: 'scalableapp_condition{namespace="ns", name="blind", type="CircuitOpen"}', values: '-1x20'}
      - {series: 'scalableapp_ready_pods{namespace="ns", name="blind", tier="queue"}', values: '3x20'}
      - {series: 'scalableapp_ready_pods{namespace="ns", name="blind", tier="cache"}', values: '1x20'}
      - {series: 'scalableapp_exporters_enabled{namespace="ns", name="blind"}', values: '1x20'}
      - {series: 'redis_up{namespace="ns", name="blind", tier="cache"}', values: '0x20'}
    alert_rule_test:
      - alertname: ScalableAppDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {namespace: ns, name: shop, severity: critical}
            exp_annotations: {summary: ns/shop is down, description: "These tiers do not serve: database pooler.", runbook: "docs/alerts.md, ScalableAppDown"}
      - alertname: ScalableAppMetricsMissing
        eval_time: 16m
        exp_alerts:
          - exp_labels: {namespace: ns, name: blind, severity: warning}
            exp_annotations:
              summary: Some alerts about ns/blind cannot fire
              description: "Prometheus has no data for: CircuitOpen ExporterMetrics QueueMetrics."
              runbook: docs/alerts.md, ScalableAppMetricsMissing
  - name: slow responses, stuck queues, False conditions and a region that has been in sync fire for as long as they last
    interval: 1m
    input_series:
      - {series: 'scalableapp_timed_responses_total{namespace="ns", name="slow"}', values: '0+12x70'}
      - {series: 'scalableapp_slow_responses_total{namespace="ns", name="slow"}', values: '0+12x70'}
      - {series: 'scalableapp_timed_responses_total{namespace="ns", name="tail"}', values: '0+1000x70'}
      - {series: 'scalableapp_slow_responses_total{namespace="ns", name="tail"}', values: '0+50x70'}
      - {series: 'rabbitmq_detailed_queue_messages{namespace="ns", name="long", tier="queue", queue="q"}', values: '5000x70'}
      - {series: 'rabbitmq_detailed_queue_messages{namespace="ns", name="full", tier="queue", queue="q"}', values: '50x66 48 50 47 46'}
      - {series: 'scalableapp_queue_max_length{namespace="ns", name="full", queue="q"}', values: '50x70'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{namespace="ns", name="short", tier="queue", queue="q"}', values: '3x70'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{namespace="ns", name="short", tier="queue", queue="q.dead"}', values: '3x70'}
      - {series: 'scalableapp_queue_max_length{namespace="ns", name="short", queue="q"}', values: '1000x70'}
      - {series: 'rabbitmq_detailed_queue_messages_ready{namespace="ns", name="moving", tier="queue", queue="q"}', values: '90-1x70'}
      - {series: 'scalableapp_queue_max_length{namespace="ns", name="moving", queue="q"}', values: '1000x70'}
      - {series: 'scalableapp_condition{namespace="ns", name="lagging", type="ReplicationHealthy"}', values: '0x70'}
      - {series: 'scalableapp_condition{namespace="ns", name="lagging", type="CircuitOpen"}', values: '0x70'}
      - {series: 'scalableapp_regions_in_sync{namespace="ns", name="cut"}', values: '0x70'}
      - {series: 'scalableapp_condition{namespace="ns", name="cut", type="RegionsInSync"}', values: '0x70'}
      - {series: 'scalableapp_regions_in_sync{namespace="ns", name="copying"}', values: '0x70'}
      - {series: 'scalableapp_condition{namespace="ns", name="copying", type="RegionsInSync"}', values: '0x70'}
      - {series: 'scalableapp_tier_starting{namespace="ns", name="copying", tier="geo"}', values: '1x70'}
    promql_expr_test:
      - expr: 'count by (alertname, name, severity) (ALERTS{namespace="ns", alertstate="firing"})'
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="ScalableAppSlow", name="slow", severity="warning"}', value: 1}
          - {labels: '{alertname="ScalableAppBacklogGrowing", name="long", severity="warning"}', value: 1}
          - {labels: '{alertname="ScalableAppBacklogGrowing", name="full", severity="warning"}', value: 1}
          - {labels: '{alertname="ScalableAppBacklogGrowing", name="short", severity="warning"}', value: 1}
          - {labels: '{alertname="ScalableAppConditionFalse", name="lagging", severity="warning"}', value: 1}
          - {labels: '{alertname="ScalableAppRegionsOutOfSync", name="cut", severity="critical"}', value: 1}
          - {labels: '{alertname="ScalableAppConditionFalse", name="copying", severity="warning"}', value: 1}
  - name: a failover and a withdrawn release page nobody, also among a few other errors, and an outage during a canary's test does
    interval: 30s
    input_series:
      # One request in 20,000 always fails, which is within the budget.
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="failover", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+20000x10 216000 216000 233000+20000x27'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="failover", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+1x10 4000 24000 27000+1x27'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="failover"}', values: '99.99x40'}
      # One of four visitors has the bad release. So few need the whole test, and its extension.
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="withdrawn", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+30x40'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="withdrawn", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x4 10+10x13 140x21'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="withdrawn"}', values: '99.9x40'}
      - {series: 'scalableapp_canary_step{namespace="ns", name="withdrawn", step="Testing"}', values: '_x4 1x13 stale'}
      - {series: 'scalableapp_canary_failed_visitors{namespace="ns", name="withdrawn", release="old"}', values: '_x4 0x36'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="both", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x10 30+30x29'}
      - {series: 'scalableapp_canary_step{namespace="ns", name="both", step="Testing"}', values: '_x4 1x36'}
      - {series: 'scalableapp_canary_failed_visitors{namespace="ns", name="both", release="old"}', values: '_x4 0x6 3x29'}
      # Its test is never decided, as in a pause.
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="frozen", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x30 30+30x9'}
      - {series: 'scalableapp_canary_step{namespace="ns", name="frozen", step="Testing"}', values: '1x40'}
      - {series: 'scalableapp_canary_failed_visitors{namespace="ns", name="frozen", release="old"}', values: '0x40'}
    promql_expr_test:
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppDown", alertstate="firing"})'
        eval_time: 7m30s
        exp_samples: [{labels: '{name="both"}', value: 1}]
      - expr: 'count by (alertname, name) (max_over_time(ALERTS{namespace="ns", severity="critical", alertstate="firing"}[20m]))'
        eval_time: 20m
        exp_samples: [{labels: '{alertname="ScalableAppDown", name="both"}', value: 1}, {labels: '{alertname="ScalableAppDown", name="frozen"}', value: 1}]
  - name: an application without web pods in its spec burns no error budget
    interval: 1m
    input_series:
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="stopped", tier="loadBalancer", proxy="public", code="2xx"}', values: '0x25 600+600x14'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="stopped", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+600x25 15000x14'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="stopped"}', values: '99.9x40'}
      - {series: 'scalableapp_in_service{namespace="ns", name="stopped"}', values: '0x25 1x14'}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{namespace="ns", alertstate="firing"}[40m])', eval_time: 40m, exp_samples: []}
      - {expr: 'sum(scalableapp:error_budget:remaining30d)', eval_time: 40m, exp_samples: [{labels: '{}', value: 1}]}
