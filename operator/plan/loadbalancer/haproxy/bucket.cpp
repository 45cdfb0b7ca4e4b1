#include "plan/loadbalancer/haproxy/bucket.h"

#include "plan/bucket/address.h"
#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/dot_segments.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {

std::string bucketRequestRules(const HaproxyBucket& bucket) {
    return "    http-request set-var(txn.bucket) int(1) if { path " + asArgument(bucket.path) +
           " } || { path_beg " + asArgument(bucket.path + "/") +
           " }\n"
           "    http-request allow if { var(txn.bucket) -m found }\n";
}

std::string bucketBackend(const HaproxyBucket& bucket, int64_t balancers) {
    // The balancers share 3/4 of the bucket's capacity. The rest is for the application's calls.
    const int64_t connections = kBucketMostRequests * 3 / 4 / balancers;
    // The limit on downloads for all balancers together. A paused download holds about 1 MiB of
    // socket buffers, and the bucket's pod has 1 GiB by default.
    constexpr int64_t kMostDownloads = 640;
    return filled(withoutComments(kLoadbalancerHaproxyBucketCfg),
                  {{"address", bucket.address},
                   {"connections", std::to_string(connections)},
                   {"downloads", std::to_string(kMostDownloads / balancers)},
                   {"dotSegment", dotSegmentPattern()},
                   {"degraded", kDegradedHeader}}) +
           "\n";
}

}  // namespace plan
