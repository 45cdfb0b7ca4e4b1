// Changes the resources of running web pods in place, without a restart, if the cluster supports
// the `resize` subresource of pods (Kubernetes 1.33 and later).
//
// Every change of a Deployment's template starts a rollout, so the template changes last:
//   1. The pods get the new resources, a few at a time.
//   2. The Deployment is paused, and gets the new template.
//   3. Once the Deployment controller has seen that, the ReplicaSet gets the new template too. The
//      controller creates no ReplicaSet for a paused Deployment.
//   4. Once the controller counts the pods as up to date, the Deployment is resumed.
// Each step follows from the cluster's state, so a restarted operator continues the resize. If the
// resize fails, the Deployment gets the new template at once and rolls out as usual.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// An annotation with the state of a resize. "InPlace DIGEST TIME" holds a hash of the wanted
// resources and the start time. "Abandoned" means that an ordinary rollout took over, and that pods
// may still have a resize request that their node cannot satisfy.
inline constexpr const char* kResizeAnnotation = "scalableapp.dev/resize";

struct Resize {
    base::Json deployment;  // the Deployment to apply now, before the patches are sent
    std::vector<Patch> patches = {};
    std::vector<EventIntent> events = {};
    std::optional<std::chrono::milliseconds> requeueAfter = {};
};

// Returns the next step of a resize. `wanted` is the Deployment with the spec's template, and
// `children` has the objects of its tier.
Resize resizeOf(const api::ScalableApp& app, base::Json wanted,
                const std::vector<const base::Json*>& children, const Observed& observed);

bool isResizing(const base::Json& deployment);

// How many of a Deployment's pods have the resources of the template.
struct ResizeProgress {
    int64_t done = 0;
    int64_t pods = 0;
};
ResizeProgress resizeProgress(const base::Json& deployment, const base::Json& podTemplate,
                              const std::vector<const base::Json*>& children);

}  // namespace plan
