// Restarts the servers and poolers that lack a safety fix, as `kubectl scalableapp restart` would:
// one tier at a time, by annotating its workloads.
//
// The reason of the condition SafetyFixPending records the restart's state. reconcile::RestartTurns
// reads that reason from all applications, and answers with Environment::restartTurn.
//
//   SafetyRestartDelayed  the application is unhealthy or busy, and needs no turn
//   SafetyRestartQueued   it waits for its turn; SafetyRestartsHalted while another has failed
//   SafetyRestartManual   the application's team has to restart it
//   SafetyRestartRunning  it has the turn, which is stored before the first restart is requested
//   SafetyRestartFailed   it stalled or was paused in the restart, and has not recovered since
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

// Returns the safety fixes that this operator release contains.
const std::vector<SafetyFix>& safetyFixes();

struct SafetyRestartStep {
    std::vector<AnnotationPatch> requests = {};
    std::optional<api::WarningStatus> warning = {};
    std::vector<EventIntent> events = {};
    std::optional<std::chrono::milliseconds> requeueAfter = {};
};

// Advances the restart, and sets or removes SafetyFixPending in `conditions`, which must hold the
// other conditions of this plan.
SafetyRestartStep stepSafetyRestart(const api::ScalableApp& app,
                                    const std::vector<TierReport>& reports,
                                    const Observed& observed, api::Conditions& conditions);

// Whether the workload has the current template, and all its pods are of that template and ready.
bool hasFinishedRestart(const base::Json& workload);

}  // namespace plan
