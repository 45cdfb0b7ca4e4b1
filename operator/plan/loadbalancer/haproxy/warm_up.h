// The settings of warm_up.lua, which keeps visitors at warm pods while those have room.
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::optional<HaproxyWarmUp> warmUpOf(const api::ScalableApp& app);

// Lines for the section `global`, before the scripts are loaded.
std::string warmUpGlobals(const HaproxyModel& model);

// For `default-server`.
std::string warmUpServerOptions(const HaproxyModel& model);

}  // namespace plan
