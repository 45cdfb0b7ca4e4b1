// Which PVCs Kubernetes deletes with a StatefulSet. It goes by the live object, so `deletionPolicy:
// Retain` has to reach a StatefulSet that is no longer applied before that one is deleted.
//
//   auto patches = plan::retentionPatches(app, statefulSet, observed);
//   if (patches.empty()) { ... it may be deleted ... }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Empty if deleting the StatefulSet does what `deletionPolicy` says, or keeps more.
std::vector<Patch> retentionPatches(const api::ScalableApp& app, const base::Json& set,
                                    const Observed& observed);

// The names of the PVCs that go when the operator deletes the StatefulSet.
std::vector<std::string> claimsDeletedWith(const api::ScalableApp& app, const base::Json& set,
                                           const Observed& observed);

// The names of those that go when it is scaled to `replicas`.
std::vector<std::string> claimsDeletedAt(int64_t replicas, const base::Json& set,
                                         const Observed& observed);

}  // namespace plan
