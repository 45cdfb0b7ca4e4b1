#include "plan/bucket/bucket.h"

#include <utility>

#include "plan/bucket/address.h"
#include "plan/bucket/backup.h"
#include "plan/bucket/binding.h"
#include "plan/bucket/pods.h"
#include "plan/bucket/state.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/rollout.h"
#include "plan/pod/pod_template.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using base::Json;

bool wantsBucket(const api::ScalableApp& app) {
    return app.bucket.has_value();
}

// Returns the bucket's Service. It includes the pod even while unready, because there is no other
// pod, and a failing sidecar must not stop requests.
Json gatewayService(const api::ScalableApp& app) {
    Json out = childOf(app, "v1", "Service", bucketServiceName(app), kBucketTier);
    out["metadata"]["annotations"][kBucketBindingAnnotation] = bucketBindingNames(app);
    out["spec"] = {{"selector", selectorFor(app, kBucketTier)},
                   {"publishNotReadyAddresses", true},
                   {"ports", Json::array({{{"name", "s3"},
                                           {"port", kBucketPort},
                                           {"targetPort", kBucketPort},
                                           {"protocol", "TCP"}}})}};
    return out;
}

TierIntents bucketIntents(const api::ScalableApp& app, const Observed& observed) {
    TierIntents out;
    if (!hasOwnBucket(app)) {
        return out;
    }
    out.secrets = bucketSecrets(app, observed);
    const auto set = bucketSet(app);
    const auto view = observeSet(set, observed);
    auto gateway = bucketStatefulSet(app, view, observed);
    if (!gateway) {
        out.problem = invalidPatch(gateway.error().message);
        return out;
    }
    out.objects.push_back(gatewayService(app));
    out.objects.push_back(closedTo(app, set.name, kBucketTier,
                                   {.application = {kBucketPort}, .operator_ = {kBucketStatusPort}},
                                   observed.environment));
    out.objects.push_back(std::move(*gateway));
    growVolumes(set, view, observed, out);
    if (!fileBackupIsRunning(observed)) {
        out.replaced = outdatedMembers(view);
    }
    return out;
}

// Returns whether the status describes a bucket that the operator runs, and not an external one.
bool reportsOwnBucket(const api::AppStatus& status) {
    return !status.bucket->url.empty();
}

std::optional<Hop> bucketHop(const HopEvidence& seen) {
    return reportsOwnBucket(seen.status) ? hopByCondition(seen, kBucketTier, kBucketCondition)
                                         : std::nullopt;
}

std::vector<TierRow> bucketRows(const base::Json&, const api::AppStatus& status) {
    if (!reportsOwnBucket(status)) {
        return {};
    }
    return {TierRow{.title = "Bucket", .engine = "versitygw"}};
}

std::map<std::string, double> bucketUsage(const api::AppStatus& status) {
    std::map<std::string, double> out;
    if (const auto used = status.bucket->usedPercent) {
        out[""] = static_cast<double>(*used);
    }
    return out;
}

}  // namespace

Tier bucketTier() {
    return {
        .name = kBucketTier,
        .condition = kBucketCondition,
        .pods = TierPods{.role = PodRole::Server, .statefulSets = true},
        .diagram = TierDiagram{.rank = 10, .after = {"web"}, .rows = bucketRows},
        .wanted = wantsBucket,
        .intents = bucketIntents,
        .state = bucketState,
        .hop = bucketHop,
        .polls = bucketPolls,
        .statusMetrics = {{"scalableapp_bucket_used_percent",
                           "Used share of the bucket's volume, rounded down to a multiple of 5.",
                           "", bucketUsage}},
        .bindings = bucketBindings};
}

}  // namespace plan
