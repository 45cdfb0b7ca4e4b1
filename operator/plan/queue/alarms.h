// RabbitMQ's resource alarms. One broker that is short of memory or disk blocks every publisher of
// the cluster, while all pods stay ready.
#pragma once

#include <optional>
#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> alarmPolls(const api::ScalableApp& app, const Observed& observed);

// Returns the problem to report for a memory or disk alarm, or nothing if no broker has an alarm.
std::optional<Cause> alarmOf(const Observed& observed);

}  // namespace plan
