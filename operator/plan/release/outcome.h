// Decides what has become of the spec's release, for its entry in `status.web.releases`. The plugin
// and the chaos controller read that entry through api/release_entry.h.
//
//   const auto outcome = plan::outcomeOf(releases, observed, reports);
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/release/releases.h"
#include "plan/root_cause.h"
#include "plan/tier.h"

namespace plan {

struct ReleaseOutcome {
    std::string outcome;
    std::string migration;           // empty: the spec has none
    std::optional<Told> cause = {};  // only of its own migration, canary or pods
};

// `reports`: of this plan.
ReleaseOutcome outcomeOf(const Releases& releases, const Observed& observed,
                         const std::vector<TierReport>& reports);

}  // namespace plan
