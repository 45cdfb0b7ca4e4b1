// Restarts the servers and poolers that lack a safety fix, as `kubectl scalableapp restart` would:
// one tier at a time, by a request on its workloads.
//
// The reason of the condition SafetyFixPending is the record of the restart. reconcile::RestartTurns
// reads it from all applications, and answers with Environment::restartTurn.
//
//   SafetyRestartDelayed  the application is unhealthy or busy, and needs no turn
//   SafetyRestartQueued   it waits for its turn; SafetyRestartsHalted while another has failed
//   SafetyRestartManual   the team restarts it
//   SafetyRestartRunning  it has the turn. This is in the status before the first request is made
//   SafetyRestartFailed   it stalled or was paused in the restart, and has not recovered since
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "api/condition.h"
#include "plan/pending_restarts.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kSafetyFixPending = "SafetyFixPending";
inline constexpr const char* kSafetyRestartQueued = "SafetyRestartQueued";
inline constexpr const char* kSafetyRestartsHalted = "SafetyRestartsHalted";
inline constexpr const char* kSafetyRestartRunning = "SafetyRestartRunning";
inline constexpr const char* kSafetyRestartFailed = "SafetyRestartFailed";

// The fixes of this release.
const std::vector<SafetyFix>& safetyFixes();

struct SafetyRestartStep {
    std::vector<AnnotationPatch> requests = {};
    std::optional<TierWarning> warning = {};
    std::vector<EventIntent> events = {};
    std::optional<std::chrono::milliseconds> requeueAfter = {};
};

// Sets or removes the condition in `conditions`, which are otherwise those of this plan.
SafetyRestartStep stepSafetyRestart(const api::ScalableApp& app,
                                    const std::vector<TierReport>& reports,
                                    const Observed& observed, api::Conditions& conditions);

// Whether the workload has the current template, and all its pods are of that template and ready.
bool hasFinishedRestart(const base::Json& workload);

}  // namespace plan
