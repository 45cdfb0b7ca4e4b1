// The web tier: stateless pods behind one address.
//
// It has the Service <app>, and the Deployment, HorizontalPodAutoscaler and PodDisruptionBudget
// <app>-web. With named zones, those three exist for each zone, as <app>-web-<zone>.
//
// A rollout never goes below the desired pods (maxUnavailable 0), and the budget lets a quarter of
// the pods be evicted at once. All probes use one path, but liveness fails only after a minute,
// because a restart helps a hung process and harms a busy one. Pods sleep in preStop to drain
// before SIGTERM.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier webTier();

}  // namespace plan
