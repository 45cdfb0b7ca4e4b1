// The cache epoch of the edges. Every cached response belongs to an epoch, so a new epoch purges
// the cache of every edge.
//
// - The epoch, such as "a93f01bc-5e8d2c10", has one part for the web tier's content and one for the
//   purge token. With HTTP workers, a third part changes at the end of their rollouts.
// - The token's part changes at once. The content's part changes only when the last old web pod is
//   gone, even a terminating one, because an edge could cache that pod's responses under the new
//   epoch. A Deployment that reports a complete rollout is therefore not enough.
// - The content's part includes the Deployments' revision. A rollout that is reverted midway ends
//   with the original content, but the responses cached from the other release must be dropped.
// - The epoch reaches an edge as a pod annotation, which the kubelet writes to a file within a
//   second. A ConfigMap may take a minute, and a rollout would take longer and close visitors'
//   connections.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

struct Epoch {
    std::string value;
    // False while web pods with other content still exist, so the epoch will change again.
    bool settled = false;
};

Epoch epochOf(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
