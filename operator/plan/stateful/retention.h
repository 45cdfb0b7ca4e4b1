// Controls which PVCs Kubernetes deletes with a StatefulSet. Once a tier is removed from the spec,
// the operator no longer updates its StatefulSet, whose PVC retention policy may then be outdated.
// To honor `deletionPolicy: Retain`, the operator patches that policy before the deletion.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Returns the patches that must be applied before the StatefulSet is deleted. There are none if the
// deletion would already keep every PVC that `deletionPolicy` wants kept.
std::vector<Patch> retentionPatches(const api::ScalableApp& app, const base::Json& set,
                                    const Observed& observed);

// Returns the names of the PVCs that are deleted when the operator deletes the StatefulSet.
std::vector<std::string> claimsDeletedWith(const api::ScalableApp& app, const base::Json& set,
                                           const Observed& observed);

// Returns the names of the PVCs that are deleted when the StatefulSet is scaled to `replicas`.
std::vector<std::string> claimsDeletedAt(int64_t replicas, const base::Json& set,
                                         const Observed& observed);

}  // namespace plan
