// The PVCs of a MemberSet, which grow when the spec asks for more and never change otherwise.
//
//   plan::growVolumes(set, view, observed, intents);
//
// A StatefulSet's claim templates are immutable, so they stay as they are and the PVCs are patched.
// Thread safety: pure functions; what is returned refers to what was given.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/quantity.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Those of the existing StatefulSet, or else the one for a new set.
std::vector<base::Json> claimTemplates(const MemberSet& set, const SetView& view);

// The PVCs of all sets of the tier, without those being deleted.
std::vector<const base::Json*> volumesOf(const Observed& observed, const std::string& tier);

int64_t wholeMiB(const base::Quantity& size);

// What the PVC really has, which follows its request only after a resize. Empty: it is not bound.
std::optional<int64_t> capacityMiB(const base::Json& claim);

// The largest size that one of these PVCs requests; 0 if there is none.
int64_t largestGiB(const std::vector<const base::Json*>& claims);

void growVolumes(const MemberSet& set, const SetView& view, const Observed& observed,
                 TierIntents& out);

// Why the PVCs stay smaller than the spec asks for. Empty: they do not.
std::optional<Cause> growthProblem(const MemberSet& set, const SetView& view,
                                   const Observed& observed);

// The API server has accepted a larger size for a PVC of the tier, and the driver does not provide it.
void warnOfStuckResizes(const std::string& tier, const Observed& observed, TierState& out);

}  // namespace plan
