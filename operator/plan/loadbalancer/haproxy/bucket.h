// The HAProxy rules that serve the application's own bucket under `bucket.path`.
//
// Path, query and Host are signed, so they pass unchanged. The requests leave the frontend before
// the breaker, the canary, the retry hop and the bulkhead see them. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// For the public frontend, before the rules that concern web pods.
std::string bucketRequestRules(const HaproxyBucket& bucket);

// After the rules of the retry budget, which is for the web tier alone.
inline constexpr const char* kBucketBudgetRule =
    "    http-after-response set-var(proc.tokens) var(proc.tokens),add(txn.spent) if "
    "{ var(txn.bucket) -m found } { var(txn.spent) -m found }\n";

inline constexpr const char* kBucketRoute =
    "    use_backend bucket if { var(txn.bucket) -m found }\n";

std::string bucketBackend(const HaproxyBucket& bucket, int64_t balancers);

}  // namespace plan
