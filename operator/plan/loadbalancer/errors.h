// The share of 5xx responses at the load balancers, and the condition `HighErrorRate`.
//
//   auto polls = plan::errorPolls(observed);
//   plan::reportErrors(app, observed, state);
//
// The counts come from HAProxy's own exporter, so balancers of earlier releases have them too.
// Requests that were abandoned during an overload, and static responses with a status below 500
// (common/proxy_usage.h), count as errors.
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

bool hasHighErrorRate(const Counts& lately);

void reportErrors(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
