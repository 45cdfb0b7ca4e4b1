// Reports the condition RestartPending: servers still run an old pod template until restarted.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "api/condition.h"
#include "plan/tier.h"

namespace plan {

struct PendingRestarts {
    std::optional<api::WarningStatus> warning;  // set if the restart is overdue
    std::optional<std::chrono::milliseconds> requeueAfter;
};

// Sets or removes the condition RestartPending in `conditions`.
PendingRestarts reportPendingRestarts(const api::ScalableApp& app,
                                      const std::vector<TierReport>& reports, base::WallTime now,
                                      api::Conditions& conditions);

// Returns the command that restarts every tier of the application with a pending restart.
std::string restartPendingAdvice(const api::ScalableApp& app);

}  // namespace plan
