# The alerts about overload, full servers and the error budget.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: abandoned requests are errors, and other 4xx responses are not
    interval: 1m
    input_series:
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="overloaded", tier="loadBalancer", proxy="public", code="4xx"}', values: '0+600x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="overloaded", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="cancels", tier="loadBalancer", proxy="public", code="4xx"}', values: '0+600x20'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="cancels", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x20'}
      - {series: 'scalableapp_abandoned_requests_total{namespace="ns", name="overloaded"}', values: '0+300x20'}
    promql_expr_test:
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppErrorRateHigh", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - {labels: '{name="overloaded"}', value: 1}
  - name: proxies that are short of connections or CPU
    interval: 1m
    input_series:
      - {series: 'scalableapp_ready{namespace="ns", name="shop"}', values: '1x20'}
      - {series: 'scalableapp_warning{namespace="ns", name="shop", reason="EdgeNearlyFull"}', values: '1x20'}
      - {series: 'scalableapp_warning{namespace="ns", name="shop", reason="PoolerClientsNearLimit"}', values: '1x20'}
      - {series: 'scalableapp_warning{namespace="ns", name="shop", reason="PoolerHung"}', values: '1x20'}
      - {series: 'scalableapp_warning{namespace="ns", name="shop", reason="AtMaxReplicas"}', values: '1x20'}
      - {series: 'container_cpu_usage_seconds_total{namespace="ns", name="0a1b", pod="shop-lb-a-a", container="haproxy"}', values: '0+54x20'}
      - {series: 'container_cpu_usage_seconds_total{namespace="ns", name="0a1b", pod="shop-redis-0", container="proxy"}', values: '0+54x20'}
      - {series: 'container_cpu_usage_seconds_total{namespace="ns", name="0a1b", pod="shop-redis-1", container="redis"}', values: '0+54x20'}
      - {series: 'container_cpu_usage_seconds_total{namespace="ns", name="0a1b", pod="shop-edge-z1-a-a", container="nginx"}', values: '0+54x20'}
      - {series: 'container_cpu_usage_seconds_total{namespace="ns", name="0a1b", pod="shop-edge-z2-a-a", container="nginx"}', values: '0+108x20'}
      - {series: 'container_cpu_usage_seconds_total{namespace="ns", name="0a1b", pod="foreign-lb-a-a", container="haproxy"}', values: '0+54x20'}
      - {series: 'container_cpu_cfs_throttled_periods_total{namespace="ns", name="0a1b", pod="shop-pooler-a-a", container="pgbouncer"}', values: '0+500x20'}
      - {series: 'container_cpu_cfs_periods_total{namespace="ns", name="0a1b", pod="shop-pooler-a-a", container="pgbouncer"}', values: '0+600x20'}
    promql_expr_test:
      - expr: 'count by (reason, pod) (ALERTS{namespace="ns", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - {labels: '{reason="AtMaxReplicas"}', value: 1}
          - {labels: '{reason="EdgeNearlyFull"}', value: 1}
          - {labels: '{reason="PoolerClientsNearLimit"}', value: 1}
          - {labels: '{pod="shop-lb-a-a"}', value: 1}
          - {labels: '{pod="shop-redis-0"}', value: 1}
          - {labels: '{pod="shop-edge-z2-a-a"}', value: 1}
          - {labels: '{pod="shop-pooler-a-a"}', value: 1}
  - name: a restart that is overdue, a generated Secret that is gone, and a namespace that is not served
    interval: 1m
    input_series:
      - {series: 'scalableapp_warning{namespace="ns", name="old", reason="RestartOverdue"}', values: '1x20'}
      - {series: 'scalableapp_warning{namespace="ns", name="pruned", reason="GeneratedSecretMissing"}', values: '1x20'}
      - {series: 'controller_namespace_served{namespace="ns"}', values: '0x20'}
    promql_expr_test:
      - expr: 'count by (alertname, name) (ALERTS{namespace="ns", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ScalableAppRestartOverdue", name="old"}', value: 1}
          - {labels: '{alertname="ScalableAppSecretMissing", name="pruned"}', value: 1}
          - {labels: '{alertname="ScalableAppNamespaceNotServed"}', value: 1}
  - name: the budget and its burn rates follow the target
    interval: 1m
    input_series:
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="within"}', values: '99.9x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="within", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+9995x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="within", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+5x90'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="slow"}', values: '99.9x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="slow", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+9900x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="slow", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+100x90'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="outage"}', values: '99.99x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="outage", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+10000x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="outage", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x60 400+400x9 4000x19'}
      - {series: 'scalableapp_availability_target_percent{namespace="ns", name="maintained"}', values: '99.9x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="maintained", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+10000x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="maintained", tier="loadBalancer", proxy="public", code="5xx"}', values: '0x60 2000+2000x9 20000x19'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="untargeted", tier="loadBalancer", proxy="public", code="2xx"}', values: '0+9000x90'}
      - {series: 'haproxy_frontend_http_responses_total{namespace="ns", name="untargeted", tier="loadBalancer", proxy="public", code="5xx"}', values: '0+1000x90'}
      - {series: 'scalableapp_maintenance{namespace="ns", name="maintained"}', values: '_x60 1x10 stale'}
    promql_expr_test:
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppErrorBudgetSlowBurn", alertstate="firing"})'
        eval_time: 60m
        exp_samples:
          - {labels: '{name="slow"}', value: 1}
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppErrorBudgetFastBurn", alertstate="firing"})'
        eval_time: 71m
        exp_samples:
          - {labels: '{name="outage"}', value: 1}
      - expr: 'count by (name) (ALERTS{alertname="ScalableAppErrorBudgetFastBurn", alertstate="firing"})'
        eval_time: 80m
        exp_samples: []
      - expr: 'sum by (name) (round(100 * scalableapp:error_budget:remaining30d{name!="outage"}))'
        eval_time: 90m
        exp_samples:
          - {labels: '{name="within"}', value: 50}
          - {labels: '{name="slow"}', value: -900}
          - {labels: '{name="maintained"}', value: 100}
