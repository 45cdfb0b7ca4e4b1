// What a worker with `http` has beyond the others: a Service, a PodDisruptionBudget, a NetworkPolicy,
// and pods that drain like web pods. Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

// The action of its probes, unless `health` has one.
base::Json httpWorkerCheck(const api::ScalableApp& app, const api::WorkerHttp& http);

// Adds the port and the drain to the container, and the time for it to the pod's spec.
void serveHttp(const api::ScalableApp& app, const api::WorkerHttp& http, base::Json& container,
               base::Json& podSpec);

void addHttpWorkerObjects(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

// Their addresses and single points of failure.
void reportHttpWorkers(const api::ScalableApp& app, const Observed& observed, TierState& out);

// For the live page: "chat at /socket, search (internal)". `app` is the whole resource.
std::string describeHttpWorkers(const base::Json& app);

}  // namespace plan
