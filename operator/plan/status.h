// Builds an application's conditions, root cause and events from the states of its tiers.
//
// The conditions follow these rules, so that kubectl wait, helm --wait, Argo CD and Flux agree.
// Ready and <Tier>Ready are always present. The others are present only while they are True.
//   Ready        The application matches the spec. It is False during a rollout, although old pods
//                may serve. While it is False, its message and `rootCause` say why, if known.
//   <Tier>Ready  The tier serves with at least the requested capacity, even during a change.
//   Reconciling  Work is left and may still succeed. Its transition time is when the step began.
//   Stalled      The user must act. It replaces Reconciling at once if no retry can help (a missing
//                Secret, a quota), and otherwise after `progressDeadlineSeconds` in one step.
//   Paused       The operator only observes. Any difference from the spec then makes Ready False,
//                and neither Reconciling nor Stalled is set.
//   ChaosRunning A chaos run is testing the application.
//   RestartPending   Servers run a pod template from an older operator. Ready is not affected.
//   SafetyFixPending Such servers lack a safety fix until they restart.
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

// The condition type for a paused application, which the operator observes but does not change. It
// is also the reason of conditions that wait for the application to be resumed.
inline constexpr const char* kPaused = "Paused";

// Builds the status from the tiers' reports. If the application is paused, `skipped` describes the
// work that the operator leaves undone. Otherwise it is empty.
Verdict judge(const api::ScalableApp& app, const std::vector<TierReport>& reports,
              const std::string& skipped, const Observed& observed);

// Drops warnings until at most api::kMostWarnings remain, without changing their order. The first
// warning of each reason has priority, because alerts depend on the reasons.
void limitWarnings(std::vector<api::WarningStatus>& warnings);

}  // namespace plan
