// Restarts the servers and poolers whose pods predate a SafetyFix, a change that prevents a wrong
// result, a loss or a leak. Like `kubectl scalableapp restart`, it annotates one tier at a time.
//
// Applications take turns: reconcile::RestartTurns reads the condition SafetyFixPending of all of
// them, and sets Environment::restartTurn. The condition's reason gives the application's state:
//
//   SafetyRestartDelayed  unhealthy or busy, so it does not queue for a turn
//   SafetyRestartQueued   waiting for its turn
//   SafetyRestartsHalted  waiting, because the restart of another application has failed
//   SafetyRestartManual   the application's team has to restart it
//   SafetyRestartRunning  it has the turn; this is stored before the first restart is requested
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

// Advances the restart, and sets or removes SafetyFixPending in `conditions`. Call it after the
// other conditions are set, because it reads them.
SafetyRestartStep stepSafetyRestart(const api::ScalableApp& app,
                                    const std::vector<TierReport>& reports,
                                    const Observed& observed, api::Conditions& conditions);

// Whether the workload has the current template, and all its pods are of that template and ready.
bool hasFinishedRestart(const base::Json& workload);

}  // namespace plan
