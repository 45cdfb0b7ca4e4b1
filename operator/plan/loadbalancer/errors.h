// The share of failed requests at the load balancers, and the condition `HighErrorRate`. The
// balancers decide which requests have failed (haproxy/outcomes.cfg).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kErrorRateCondition = "HighErrorRate";

// Returns each balancer pod's response counts. `answered` and `failed` cover all requests.
// `bucketAnswered` and `bucketFailed` cover those for the S3 bucket, which HighErrorRate ignores.
std::map<std::string, Counts> responseCounts(const Observed& observed);

std::vector<CountMetric> responseMetrics();

StatusMetric hangMetric();

bool hasHighErrorRate(const Counts& lately);

void reportErrors(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
