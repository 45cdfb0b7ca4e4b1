// A NetworkPolicy that blocks all traffic to and from an application's pods in one zone. The chaos
// run owns the policy, so it is deleted with the run at the latest. An annotation has the run's
// deadline, so that a leftover policy can be found and deleted (controller/sweep.cpp).
//
// It selects pods by labels that they always have, so no pod is changed. It works only if the
// cluster's network enforces policies, and may not affect connections that are already open.
#pragma once

#include <string>

#include "chaos/model/seen.h"

namespace chaos::effects {

inline constexpr const char* kDeadlineAnnotation = "scalableapp.dev/chaos-deadline";

std::string isolationName(const std::string& runName);
base::Json isolationPolicy(const run::Run& run);

}  // namespace chaos::effects
