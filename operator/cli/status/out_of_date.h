// Checks whether the pods contradict an application's stored status. That happens when the operator
// runs but gets no CPU or cannot reach the API server.
#pragma once

#include <string>
#include <vector>

#include "api/status/app.h"
#include "base/clock.h"
#include "base/json.h"

namespace cli {

inline constexpr const char* kOutOfDateRemedy =
    "see whether the operator restarts or lacks CPU: kubectl get pods -A -o wide -l "
    "app.kubernetes.io/name=scalableapp,app.kubernetes.io/component=operator";

// Describes the contradiction, as in "ready pods: database has 1, not 3". Empty if the pods agree
// with the status or have only just changed.
std::string whyOutOfDate(const api::AppStatus& status, const std::vector<base::Json>& pods,
                         base::WallTime now);

}  // namespace cli
