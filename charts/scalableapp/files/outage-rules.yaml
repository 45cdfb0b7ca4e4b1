# Whether an application serves its visitors. This group runs every 30 s, so that an outage pages within three minutes.
# The first two records have one series for each application, whichever of the operator's pods leads.
- record: scalableapp:down
  expr: max by (namespace, name) (scalableapp_tier_down)
- record: scalableapp:in_service
  expr: max by (namespace, name) (scalableapp_in_service)
# The load balancers answer with 503 on purpose. That goes on until they are replaced, and while no operator reports.
- record: scalableapp:errors_expected
  expr: >-
    group by (namespace, name) (
      min_over_time(scalableapp:in_service[2m]) == 0 or last_over_time(scalableapp:in_service[1h]) == 0 or scalableapp_maintenance)
# Only the visitors of a new release fail, and the canary will withdraw it. With few visitors that takes seven minutes.
# The limit of ten keeps a test that is never decided, as in a pause, from hiding an outage.
- record: scalableapp:errors_of_canary
  expr: >-
    group by (namespace, name) (scalableapp_canary_step{step=~"Testing|Withdrawing"})
    unless on (namespace, name) scalableapp_canary_failed_visitors{release="old"} > 0
    unless on (namespace, name) count_over_time(
      (group by (namespace, name) (scalableapp_canary_step{step=~"Testing|Withdrawing"}))[15m:1m]) > 10
# The operator's two counters have the same labels, so `or` would drop the second without a label of its own.
- record: scalableapp:errors:rate1m
  expr: >-
    sum by (namespace, name) (rate(haproxy_frontend_http_responses_total{tier="loadBalancer", proxy="public", code="5xx"}[1m])
      or rate(scalableapp_abandoned_requests_total[1m])
      or label_replace(rate(scalableapp_static_responses_total[1m]), "code", "static", "", ""))
- record: scalableapp:errors:rate2m
  expr: >-
    sum by (namespace, name) (rate(haproxy_frontend_http_responses_total{tier="loadBalancer", proxy="public", code="5xx"}[2m])
      or rate(scalableapp_abandoned_requests_total[2m])
      or label_replace(rate(scalableapp_static_responses_total[2m]), "code", "static", "", ""))
# The last report stands during a change of the leader, because the node that took the site down may have had the operator too.
# A failover that heals takes at most 40 s.
- alert: ScalableAppDown
  expr: >-
    group by (namespace, name) (
      last_over_time(scalableapp:down[1m]) == 1
      or (last_over_time(scalableapp:down[15m]) == 1 unless on () leader_election_master_status{name="scalableapp-operator"} == 1)
      or ((scalableapp:errors:rate1m > 0.05)
        / sum by (namespace, name) (rate(haproxy_frontend_http_responses_total{tier="loadBalancer", proxy="public"}[1m])) > 0.5
        unless on (namespace, name) scalableapp:errors_expected
        unless on (namespace, name) scalableapp:errors_of_canary))
  for: 90s
  labels: {severity: critical}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} is down"
    description: >-
      {{ with printf "max by (tier) (scalableapp_tier_down{namespace='%s', name='%s'}) == 1" $labels.namespace $labels.name | query -}}
      These tiers do not serve:{{ range sortByLabel "tier" . }} {{ .Labels.tier }}{{ end }}.
      {{- else }}Most requests fail, or the operator's last report was of a tier that did not serve.{{ end }}
