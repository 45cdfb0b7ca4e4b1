// Controls which PVCs Kubernetes deletes with a StatefulSet. Kubernetes uses the live object's
// policy, so a StatefulSet that is no longer applied has to be patched for `deletionPolicy: Retain`
// before it is deleted.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Returns the patches that must be applied before the StatefulSet is deleted. There are none if the
// deletion would keep at least what `deletionPolicy` asks for.
std::vector<Patch> retentionPatches(const api::ScalableApp& app, const base::Json& set,
                                    const Observed& observed);

// Returns the names of the PVCs that are deleted when the operator deletes the StatefulSet.
std::vector<std::string> claimsDeletedWith(const api::ScalableApp& app, const base::Json& set,
                                           const Observed& observed);

// Returns the names of the PVCs that are deleted when the StatefulSet is scaled to `replicas`.
std::vector<std::string> claimsDeletedAt(int64_t replicas, const base::Json& set,
                                         const Observed& observed);

}  // namespace plan
