// What the steps of `web.rollout: Recreate` mean for web pods, workers, jobs and load balancers.
//
// Thread safety: pure functions; what is returned refers to what was given.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kRecreateTier = "recreate";

bool recreateStopsJobs(const api::ScalableApp& app);
bool recreateStopsWorker(const api::ScalableApp& app, bool servesHttp);
bool recreateStopsWeb(const api::ScalableApp& app);

// From the stop of the web pods until a new one is ready.
bool isInterrupted(const api::ScalableApp& app, const Observed& observed);

// A load balancer that still sends the maintenance page, or empty. Each ends the page only after its
// own health check of a new pod, which can come seconds after the kubelet's.
std::string balancerWithInterruptionPage(const Observed& observed);

// Pods, and objects that may still start one, of the programs that are to be stopped at `step`.
// A pod on a lost node counts until it is deleted, because its process may still run.
std::vector<const base::Json*> stillRunning(api::RecreateStep step, const Observed& observed);

// Scales every such Deployment to zero, also one that no tier plans any more, and deletes the runs of
// jobs that cannot start.
void stopPrograms(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

// The operator finds pods through their owners, so it would lose those of a deleted workload while
// they still run.
void keepPodsInSight(const api::ScalableApp& app, std::vector<Removal>& removals);

// Takes out of another tier's intents whatever would start a pod too early.
void withholdStarts(const Tier& tier, const api::ScalableApp& app, const Observed& observed,
                    TierIntents& intents);

}  // namespace plan
