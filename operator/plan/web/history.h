// The list of releases in `status.web.releases`, and their record (plan/release_record.h).
//
//   plan::recordReleases(app, observed, intents);
//   plan::reportHistory(app, observed, state);   // after `state.settled` is known
//
// A release begins when the spec's settings differ from the last recorded ones, even if its
// migration or its canary then stops it. Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

void recordReleases(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

void reportHistory(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
