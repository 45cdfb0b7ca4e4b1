// Tells a change of the balancers' model from a change of the operator that renders it
// (stateful/kept_template.h).
#pragma once

#include <string>

#include "base/json.h"
#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// The values of the model that shape the configuration. Running balancers get only what is listed.
base::Json haproxyInputs(const HaproxyModel& model);

// Whether a running configuration has today's rules for a canary's visitors and counts.
bool countsCanaryAsToday(const std::string& config, const HaproxyModel& model);

// Whether a configuration of 0.4 or earlier agrees with the parts of the model that change without
// a new generation of the spec: zones, regions, the serving release and the edges' key.
bool releasedConfigFits(const std::string& config, const HaproxyModel& model);

}  // namespace plan
