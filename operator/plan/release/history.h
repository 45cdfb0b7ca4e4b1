// Keeps the list of releases in `status.web.releases` and their stored settings (release_record.h).
// A release begins when the spec's settings differ from the last stored ones, even if its migration
// or its canary then stops it.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "plan/release/release_record.h"
#include "plan/release/releases.h"
#include "plan/tier.h"

namespace plan {

// Returns the stored releases, ending with the release of `app`.
std::vector<RecordedRelease> releasesUpTo(const api::ScalableApp& app, const Observed& observed);

// Whether the spec's release is newer than the last entry of `status.web.releases`.
bool isUnlistedRelease(const api::ScalableApp& app, const Observed& observed);

// Adds the list of releases to the report of the web tier.
void reportHistory(const Releases& releases, const Observed& observed,
                   std::vector<TierReport>& reports);

}  // namespace plan
