// Builds an application's conditions, root cause and events from the states of its tiers.
//
// The conditions follow these rules, so that kubectl wait, helm --wait, Argo CD and Flux agree. All
// but the first two are absent unless they are True.
//   Ready        The application matches the spec. It is False during a rollout, although old pods
//                may serve. Its message and `rootCause` then have the cause, once one is known.
//   <Tier>Ready  The tier serves with at least the requested capacity, even during a change.
//   Reconciling  Work is left and may still succeed. The transition time is the step's start.
//   Stalled      Progress needs help: at once for a cause that no retry fixes (a missing Secret, a
//                quota), otherwise after `progressDeadlineSeconds` in one step. It never appears
//                together with Reconciling.
//   Paused       The operator only observes. Any difference from the spec then makes Ready False,
//                and neither Reconciling nor Stalled is set.
//   ChaosRunning A chaos run is testing the application.
//   RestartPending   Servers run the pod template of an earlier operator. Ready is not affected.
//   SafetyFixPending Such servers have yet to restart for a safety fix.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

struct Verdict {
    api::AppStatus status;
    std::vector<EventIntent> events;
    std::optional<std::chrono::milliseconds> requeueAfter;
    std::vector<AnnotationPatch> restartRequests;
};

// The type of the condition that shows that the operator only observes. It is also the reason of
// conditions that wait for the operator to resume.
inline constexpr const char* kPaused = "Paused";

// Builds the status from the tiers' reports. `skipped` describes the work that the operator skips
// because it only observes, or is empty.
Verdict judge(const api::ScalableApp& app, const std::vector<TierReport>& reports,
              const std::string& skipped, const Observed& observed);

// Shortens the warnings to the number that the status takes, without changing their order. The
// first warning of each reason has priority, because alerts depend on the reasons.
void limitWarnings(std::vector<api::WarningStatus>& warnings);

}  // namespace plan
