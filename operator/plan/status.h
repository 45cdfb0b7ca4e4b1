// The status of an app from the states of its tiers: conditions, root cause, events.
//
// The contract, so that kubectl wait, helm --wait, Argo CD and Flux agree:
//   Ready        True: the app is as the spec asks for. During a rollout it is False, although old
//                pods may serve. Its message carries the deepest cause, as soon as one is known.
//                While it is False, `rootCause` has that cause as fields.
//   <Tier>Ready  True: the tier serves with at least the capacity asked for, whatever is under way.
//   Reconciling  True while something is left to do and may still succeed; else absent. The time of
//                its transition is the beginning of the present step.
//   Stalled      True when it cannot go on without help: at once for a cause that no retry heals (a
//                missing Secret, a quota), else after `progressDeadlineSeconds` in one step.
//                Never together with Reconciling; absent otherwise.
//   Paused       True while the operator only observes; else absent. What is not as the spec asks
//                for then stays so: Ready is False for it, whatever serves, and neither Reconciling
//                (nothing is under way) nor Stalled (nothing is wrong) is there.
//   ChaosRunning True while a chaos run puts the app to the test; else absent.
//   RestartPending True while servers run with the pod template of an earlier operator version;
//                else absent. It does not affect Ready.
//   SafetyFixPending True until such servers have restarted for a safety fix; else absent.
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

inline constexpr size_t kMostWarnings = 32;  // that the CRD takes

struct Verdict {
    base::Json status;
    std::vector<EventIntent> events;
    std::optional<std::chrono::milliseconds> requeueAfter;
    std::vector<AnnotationPatch> restartRequests;
};

// The reason of what waits for the operator to go on, and the condition that says that it does not.
inline constexpr const char* kPaused = "Paused";

// `undone`: what the operator would do and does not, because it only observes; empty: nothing.
Verdict judge(const api::ScalableApp& app, const std::vector<TierReport>& reports,
              const std::string& undone, const Observed& observed);

}  // namespace plan
