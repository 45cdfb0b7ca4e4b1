// The workers: long-running programs of the application beside the web tier.
//
//   Deployment <app>-worker-<name> for each, and more for one with `http` (http.h)
//
// Decisions: for a worker that follows a queue the operator sets the count itself, from what the
// brokers say every two seconds (scaling.h): an autoscaler of Kubernetes begins late, climbs in steps
// and starts none from zero. A worker that is to go has `maxProcessingSeconds` to finish, and those
// with the least in hand go first. A new pod replaces an old one only after `health.minReadySeconds`.
// A singleton is a Deployment too, so that it can take over from an ordinary worker of the same name
// without an overlap. Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kWorkersTier = "workers";

Tier workersTier();

std::string workerName(const api::ScalableApp& app, const api::Worker& worker);

base::Json workerSelector(const api::ScalableApp& app, const api::Worker& worker);

// An object with the worker's name and labels.
base::Json workerChild(const api::ScalableApp& app, const api::Worker& worker,
                       const char* apiVersion, const char* kind);

}  // namespace plan
