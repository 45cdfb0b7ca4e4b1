// Whether the pods contradict an application's stored status, as they do when the operator runs but
// gets no CPU or does not reach the API server.
//
//   view.outOfDate = cli::whyOutOfDate(app, pods, clock.wall());
//
// Thread safety: a pure function.
#pragma once

#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json.h"

namespace cli {

inline constexpr const char* kOutOfDateRemedy =
    "see whether the operator restarts or lacks CPU: kubectl get pods -A -o wide -l "
    "app.kubernetes.io/name=scalableapp,app.kubernetes.io/component=operator";

// "ready pods: database has 1, not 3"; empty: they agree, or have only just changed.
std::string whyOutOfDate(const base::Json& app, const std::vector<base::Json>& pods,
                         base::WallTime now);

}  // namespace cli
