// Warns of a ConfigMap that is gone while a serving release still needs it for its next pod. A GitOps
// tool prunes the ConfigMap of a release as soon as the next one is committed.
//
//   environment.missingConfig = watch.missing(key, plan::configMapsInUse(children));
//
// Thread safety: pure functions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// By kind and name, "ConfigMap/shop": what the ready web pods and workers and the scheduled jobs
// cannot start without.
std::set<std::string> configMapsInUse(const std::vector<base::Json>& children);

std::vector<Warning> missingConfigWarnings(const std::string& tier, const Observed& observed);

}  // namespace plan
