// Decides the outcome of the spec's release, for its entry in `status.web.releases`. The plugin and the
// chaos controller read that entry through api/release_entry.h.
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
    std::string migration;           // empty: the spec has no migration
    std::optional<Told> cause = {};  // only from the release's migration, canary or pods
};

// `reports` are the tiers' reports in the present plan.
ReleaseOutcome outcomeOf(const Releases& releases, const Observed& observed,
                         const std::vector<TierReport>& reports);

}  // namespace plan
