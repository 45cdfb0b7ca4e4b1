// The share of failed requests at the load balancers, and the condition `HighErrorRate`.
//
//   auto polls = plan::errorPolls(observed);
//   plan::reportErrors(app, observed, state);
//
// The balancers decide what has failed (haproxy/outcomes.cfg). For those of earlier releases, it is
// the 5xx of HAProxy's own exporter, and the abandoned requests and static responses they report.
// Thread safety: pure functions.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// Room for the backends of 16 zones.
inline constexpr size_t kMostMetricsBytes = size_t{512} * 1024;

inline constexpr const char* kErrorRateCondition = "HighErrorRate";

std::vector<PodRequest> errorPolls(const Observed& observed, bool withBucket = false);

// `responses` and `errors`, by pod. `bucketResponses` and `bucketErrors` are the bucket's part of
// them, which does not count for the condition.
std::map<std::string, Counts> responseCounts(const Observed& observed);

std::vector<CountMetric> responseMetrics();

StatusMetric hangMetric();

bool hasHighErrorRate(const Counts& lately);

void reportErrors(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
