// Applies the steps of `web.rollout: Recreate` to the other tiers. Results refer to the arguments.
#pragma once

#include <optional>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kRecreateTier = "recreate";

bool recreateStopsJobs(const api::ScalableApp& app);
bool recreateStopsWorker(const api::ScalableApp& app, bool servesHttp);
bool recreateStopsWeb(const api::ScalableApp& app);

// Returns true from the stop of the web pods until a new web pod is ready.
bool isInterrupted(const api::ScalableApp& app, const Observed& observed);

// Returns a load balancer that still sends the maintenance page, or an empty string. Each balancer ends
// the page only after its own health check of a new pod, which can come seconds after the kubelet's.
std::string balancerWithInterruptionPage(const Observed& observed);

// Returns the pods of the programs that `step` stops, and the objects that may still start such a pod.
// A pod on a lost node counts until it is deleted, because its process may still run.
std::vector<const base::Json*> stillRunning(std::optional<api::RecreateStep> step,
                                            const Observed& observed);

// Scales the Deployments of the stopped programs to zero, including those that no tier plans any more,
// and deletes the runs of jobs that cannot start.
void stopPrograms(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

// Postpones the removal of workloads. The operator finds pods through their owners, so it would
// overlook the running pods of a deleted workload.
void keepPodsInSight(const api::ScalableApp& app, std::vector<Removal>& removals);

// Removes from another tier's intents everything that would start a pod too early.
void withholdStarts(const Tier& tier, const api::ScalableApp& app, const Observed& observed,
                    TierIntents& intents);

}  // namespace plan
