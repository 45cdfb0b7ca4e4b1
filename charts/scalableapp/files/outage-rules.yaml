# Whether an application serves its visitors. This group runs every 30 s, so that an outage pages within three minutes.
# The first three records have one series for each application, whichever of the operator's pods leads.
- record: scalableapp:down
  expr: max by (namespace, name) (scalableapp_tier_down)
- record: scalableapp:in_service
  expr: max by (namespace, name) (scalableapp_in_service)
- record: scalableapp:hanging
  expr: max by (namespace, name) (scalableapp_hanging) or 0 * scalableapp:in_service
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
# The load balancers decide which requests have failed, and leave probes out. The other rules about errors read the two rates below.
# The chart expands `recent_rate`, which also has a value if the last minute has only one scrape.
- record: scalableapp:requests_by_result:rate1m
  expr: sum by (namespace, name, result) (recent_rate(scalableapp_requests_total))
- record: scalableapp:requests_are_judged
  expr: sum by (namespace, name) (scalableapp:requests_by_result:rate1m) > 0
# HAProxy's own counters stand in while no operator reports.
# The operator's two older counters have the same labels, so `or` would drop the second without a label of its own.
- record: scalableapp:errors:rate1m
  expr: >-
    sum by (namespace, name) (scalableapp:requests_by_result:rate1m{result="failed"}) and scalableapp:requests_are_judged
    or sum by (namespace, name) (recent_rate(haproxy_frontend_http_responses_total{tier="loadBalancer", proxy="public", code="5xx"})
      or recent_rate(scalableapp_abandoned_requests_total)
      or label_replace(recent_rate(scalableapp_static_responses_total), "code", "static", "", ""))
- record: scalableapp:requests:rate1m
  expr: >-
    sum by (namespace, name) (scalableapp:requests_by_result:rate1m{result!="probe"}) and scalableapp:requests_are_judged
    or sum by (namespace, name) (recent_rate(haproxy_frontend_http_responses_total{tier="loadBalancer", proxy="public"}))
- record: scalableapp:errors:rate2m
  expr: avg_over_time(scalableapp:errors:rate1m[75s])
- record: scalableapp:requests:rate2m
  expr: avg_over_time(scalableapp:requests:rate1m[75s])
# The floor of three a minute keeps a stray 500 from paging a quiet site. A visitor who gave up is no such error.
- record: scalableapp:notable_errors:rate1m
  expr: >-
    scalableapp:errors:rate1m > 0.05
    or scalableapp:errors:rate1m and sum by (namespace, name) (recent_rate(scalableapp_abandoned_requests_total)) > 0
# The last report stands during a change of the leader, because the node that took the site down may have had the operator too.
- record: scalableapp:signs_of_outage
  expr: >-
    group by (namespace, name) (
      last_over_time(scalableapp:down[1m]) == 1
      or (last_over_time(scalableapp:down[15m]) == 1 unless on () leader_election_master_status{name="scalableapp-operator"} == 1)
      or (scalableapp:notable_errors:rate1m / scalableapp:requests:rate1m > 0.5
        unless on (namespace, name) scalableapp:errors_expected
        unless on (namespace, name) scalableapp:errors_of_canary))
# With one scrape a minute, two cancelled exports look like two minutes of failures.
- record: scalableapp:few_abandoned_requests
  expr: >-
    scalableapp:errors:rate1m <= 0.05 and sum by (namespace, name) (increase(scalableapp_abandoned_requests_total[5m])) < 2.9
    unless on (namespace, name) last_over_time(scalableapp:down[15m]) == 1
# A failover that heals takes at most 40 s, so the signs have to last 90 s. That is not the alert's `for`, because the operator reports
# a hang only after it has waited itself.
- alert: ScalableAppDown
  expr: >-
    group by (namespace, name) (
      scalableapp:signs_of_outage and scalableapp:signs_of_outage offset 25s
        and scalableapp:signs_of_outage offset 55s and scalableapp:signs_of_outage offset 85s
        unless scalableapp:few_abandoned_requests
      or ((last_over_time(scalableapp:hanging[1m]) == 1
          or last_over_time(scalableapp:hanging[15m]) == 1 unless on () leader_election_master_status{name="scalableapp-operator"} == 1)
        unless on (namespace, name) scalableapp:errors_expected
        unless on (namespace, name) scalableapp:errors_of_canary))
  for: 0s
  labels: {severity: critical}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} is down"
    description: >-
      {{ with printf "max by (tier) (scalableapp_tier_down{namespace='%s', name='%s'}) == 1" $labels.namespace $labels.name | query -}}
      These tiers do not serve:{{ range sortByLabel "tier" . }} {{ .Labels.tier }}{{ end }}.
      {{- else }}Most requests fail or hang, or the operator's last report was of a tier that did not serve.{{ end }}
