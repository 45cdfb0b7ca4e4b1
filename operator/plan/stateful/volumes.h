// The PVCs of a tier's StatefulSet. They grow when the spec asks for more, and never change
// otherwise. The claim templates are immutable, so the operator patches the PVCs instead.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/quantity.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Returns the claim templates of the existing StatefulSet, or the template for a new set.
std::vector<base::Json> claimTemplates(const MemberSet& set, const SetView& view);

// Returns the PVCs of all sets of the tier, except those being deleted.
std::vector<const base::Json*> volumesOf(const Observed& observed, const std::string& tier);

int64_t wholeMiB(const base::Quantity& size);

// Returns the PVC's actual capacity, which lags behind its request during a resize. Returns nothing
// if the PVC is not bound.
std::optional<int64_t> capacityMiB(const base::Json& claim);

// Returns the largest size that one of these PVCs requests, or 0 if there is none.
int64_t largestGiB(const std::vector<const base::Json*>& claims);

void growVolumes(const MemberSet& set, const SetView& view, const Observed& observed,
                 TierIntents& out);

// Returns why the PVCs stay smaller than the spec asks for, or nothing if there is no such problem.
std::optional<Cause> growthProblem(const MemberSet& set, const SetView& view,
                                   const Observed& observed);

// Warns if the API server has accepted a larger size for a PVC of the tier, but the storage driver
// does not provide it.
void warnOfStuckResizes(const std::string& tier, const Observed& observed, TierState& out);

}  // namespace plan
