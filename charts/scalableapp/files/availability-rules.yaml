# The error budget of applications with `monitoring.availabilityTarget`. Longer windows add up the recorded rates, so that no rule
# reads a month of every pod's counters. At a burn rate of 1, the budget lasts exactly 30 days.
- record: scalableapp:error_budget:ratio
  expr: (100 - max by (namespace, name) (scalableapp_availability_target_percent)) / 100
- record: scalableapp:requests:rate5m
  expr: >-
    avg_over_time(scalableapp:requests:rate1m[255s])
    and on (namespace, name) last_over_time(scalableapp:error_budget:ratio[1h])
    unless on (namespace, name) last_over_time(scalableapp_maintenance[6m])
    unless on (namespace, name) min_over_time(scalableapp:in_service[6m]) == 0
- record: scalableapp:errors:rate5m
  expr: avg_over_time(scalableapp:errors:rate1m[255s]) and scalableapp:requests:rate5m
- record: scalableapp:error_budget:burn5m
  expr: scalableapp:errors:rate5m / (scalableapp:requests:rate5m > 0) / scalableapp:error_budget:ratio
- record: scalableapp:error_budget:burn30m
  expr: >-
    sum_over_time(scalableapp:errors:rate5m[30m]) / (sum_over_time(scalableapp:requests:rate5m[30m]) > 0)
    / scalableapp:error_budget:ratio
- record: scalableapp:error_budget:burn1h
  expr: >-
    sum_over_time(scalableapp:errors:rate5m[1h]) / (sum_over_time(scalableapp:requests:rate5m[1h]) > 0)
    / scalableapp:error_budget:ratio
- record: scalableapp:error_budget:burn6h
  expr: >-
    sum_over_time(scalableapp:errors:rate5m[6h]) / (sum_over_time(scalableapp:requests:rate5m[6h]) > 0)
    / scalableapp:error_budget:ratio
- record: scalableapp:error_budget:remaining30d
  expr: >-
    1 - sum_over_time(scalableapp:errors:rate5m[30d]) / (sum_over_time(scalableapp:requests:rate5m[30d]) > 0)
    / scalableapp:error_budget:ratio
# With a high target, one failover keeps both burn rates up for five minutes. So the errors have to go on at that rate
# while the alert waits.
- alert: ScalableAppErrorBudgetFastBurn
  expr: >-
    scalableapp:error_budget:burn1h > 14.4 and scalableapp:error_budget:burn5m > 14.4
    and scalableapp:errors:rate2m / scalableapp:error_budget:ratio > 14.4 * scalableapp:requests:rate2m
    unless on (namespace, name) scalableapp:errors_expected
    unless on (namespace, name) scalableapp:errors_of_canary
  explainedBy: [Down, ErrorRateHigh]
  for: 3m
  labels: {severity: critical}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} would use up its error budget of 30 days within about two days"
    description: "Requests fail {{ $value | humanize }} times as often as monitoring.availabilityTarget allows."
- alert: ScalableAppErrorBudgetSlowBurn
  expr: scalableapp:error_budget:burn6h > 6 and scalableapp:error_budget:burn30m > 6
  explainedBy: [Down, ErrorBudgetFastBurn, ErrorRateHigh]
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.namespace }}/{{ $labels.name }} would use up its error budget of 30 days within about five days"
    description: "Requests fail {{ $value | humanize }} times as often as monitoring.availabilityTarget allows."
