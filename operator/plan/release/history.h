// The list of releases in `status.web.releases`, and their record (plan/release/release_record.h).
//
//   plan::reportHistory(releases, observed, reports);
//
// A release begins when the spec's settings differ from the last recorded ones, even if its
// migration or its canary then stops it. Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "plan/release/release_record.h"
#include "plan/release/releases.h"
#include "plan/tier.h"

namespace plan {

// The stored releases, ending with that of `app`.
std::vector<RecordedRelease> releasesUpTo(const api::ScalableApp& app, const Observed& observed);

// The spec has a newer release than the last status lists.
bool isUnlistedRelease(const api::ScalableApp& app, const Observed& observed);

// Into the report of the web tier.
void reportHistory(const Releases& releases, const Observed& observed,
                   std::vector<TierReport>& reports);

}  // namespace plan
