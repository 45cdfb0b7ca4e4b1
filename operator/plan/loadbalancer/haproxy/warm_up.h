// The settings of warm_up.lua, which sends new pods few requests while older pods have capacity.
#pragma once

#include <optional>
#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::optional<HaproxyWarmUp> warmUpOf(const api::ScalableApp& app);

// Returns lines for the section `global`. Place them before the scripts are loaded.
std::string warmUpGlobals(const HaproxyModel& model);

// Returns options for the `default-server` line.
std::string warmUpServerOptions(const HaproxyModel& model);

}  // namespace plan
