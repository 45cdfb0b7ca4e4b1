// The additions for a worker with `http`: a Service, a PodDisruptionBudget, a NetworkPolicy, and
// pods that drain like web pods.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

// Returns the default action of the worker's probes, which `health` can override.
base::Json httpWorkerCheck(const api::ScalableApp& app, const api::WorkerHttp& http);

// Adds the port and the preStop sleep to the container, and extends the pod's grace period to
// match.
void serveHttp(const api::ScalableApp& app, const api::WorkerHttp& http, base::Json& container,
               base::Json& podSpec);

void addHttpWorkerObjects(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

// Adds the HTTP workers' addresses and single points of failure to the status.
void reportHttpWorkers(const api::ScalableApp& app, const Observed& observed, TierState& out);

// Returns a summary for the live status page, such as "chat at /socket, search (internal)". `app`
// is the whole ScalableApp.
std::string describeHttpWorkers(const base::Json& app);

}  // namespace plan
