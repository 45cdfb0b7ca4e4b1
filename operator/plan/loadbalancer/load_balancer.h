// The load balancer tier: HAProxy pods in front of the web pods.
//
// It has the Deployment and PodDisruptionBudget <app>-lb, and a headless Service for each web
// Deployment, through which HAProxy finds the pods. The public Service <app> switches to the
// balancers once they are ready (plan/routing.h), and back to the web pods before they are removed.
//
// - The configuration is an annotation of the pod template, mounted as a file. A change is thus a
//   rollout with visible progress, an invalid configuration stops at the first pod, and a restarted
//   pod never gets ahead of the others. A reload from a ConfigMap would save the new pods, but its
//   arrival (up to a minute) cannot be observed, and it would need a second container that may
//   signal HAProxy.
// - No request is lost: a pod sleeps in preStop, and then HAProxy stops gracefully (SIGUSR1, the
//   image's stop signal). A terminating balancer still serves but gets no file updates, so the
//   operator removes no web pod before that balancer has stopped.
#pragma once

#include <optional>

#include "plan/common/names.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kBalancerConfigAnnotation = "scalableapp.dev/haproxy.cfg";

Tier loadBalancerTier();

std::string balancerName(const api::ScalableApp& app);

// Returns whether the balancers are rolled out with the planned configuration, and all are ready.
bool balancerCurrent(const api::ScalableApp& app, const Observed& observed);

// Whether existing balancers have an outdated template. An unready or missing pod does not count.
bool balancersRollOut(const api::ScalableApp& app, const Observed& observed);

// Returns until when terminating balancers may send requests to web pods, or nothing if none
// terminates.
std::optional<base::WallTime> balancersDrainUntil(const api::ScalableApp& app,
                                                  const Observed& observed);

}  // namespace plan
