#include "plan/web/pooler_rollout.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "base/decimal.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/database/bundle.h"
#include "plan/pod/web_pods.h"

namespace plan {
namespace {

using base::Json;

// The Deployment's annotation "COUNT@TIME". At TIME, the rollout to the pooler first found all
// database connections in use, and COUNT web pods were ready. At most half of COUNT may be stopped
// to free connections. COUNT is stored because the number of ready pods falls with each stop.
constexpr const char* kFullSlotsAnnotation = "scalableapp.dev/full-slots";
// The time between removals of old web pods. In that time, an old pod drains, the pooler takes the
// freed database connections, and a new pod gets its next readiness probe.
constexpr std::chrono::seconds kBetweenOldPods{30};

struct FullSlots {
    int64_t readyPods = 0;
    base::WallTime since;
};

std::optional<FullSlots> recordedFullSlots(const Json& deployment) {
    const auto text = annotationOf(deployment, kFullSlotsAnnotation);
    const auto separator = text.find('@');
    FullSlots out;
    if (separator == std::string::npos || !base::parseTime(text.substr(separator + 1), out.since)) {
        return std::nullopt;
    }
    out.readyPods = base::leadingNumber(text).value_or(0);
    return out;
}

bool usesPooler(const api::ScalableApp& app, const Json& pod) {
    return std::ranges::any_of(base::arrayAt(pod, "/spec/containers"), [&](const Json& container) {
        return std::ranges::any_of(base::arrayAt(container, "/env"), [&](const Json& variable) {
            return base::viewAt(variable, "/valueFrom/secretKeyRef/name") == poolerName(app);
        });
    });
}

}  // namespace

bool freeSlotsForPooler(const api::ScalableApp& app, const WebGroup& group,
                        const Observed& observed, Json& deployment, TierIntents& out) {
    const auto* present = findChild(observed, "Deployment", group.name);
    if (present == nullptr || !app.database || !app.database->pooler ||
        !usesPooler(app, deployment.at("spec").at("template"))) {
        return false;
    }
    auto ready = readyPodsOf(childrenOf(observed, kWebTier));
    std::erase_if(ready, [&](const Json* pod) { return zoneOf(*pod) != group.zone; });
    if (ready.empty() ||
        std::ranges::any_of(ready, [&](const Json* pod) { return usesPooler(app, *pod); })) {
        return false;
    }
    const bool areFull = databaseSlotsAreFull(app, observed);
    const auto recorded = recordedFullSlots(*present);
    if (!areFull && !recorded) {
        return false;
    }
    const auto full = recorded.value_or(
        FullSlots{.readyPods = std::ssize(ready),
                  .since = std::chrono::floor<std::chrono::seconds>(observed.now)});
    deployment["metadata"]["annotations"][kFullSlotsAnnotation] =
        std::to_string(full.readyPods) + "@" + base::formatTime(full.since);
    const int64_t steps = 1 + std::max<int64_t>((observed.now - full.since) / kBetweenOldPods, 0);
    const int64_t going = std::min(steps, full.readyPods / 2);
    if (!areFull || going <= 0) {
        return false;
    }
    // Kubernetes counts missing and unready pods as unavailable too. So `maxUnavailable` is not
    // `going`, but the replica count minus the ready pods that must stay.
    const int64_t staying = full.readyPods - going;
    // If this reconcile scales down, use the lower replica count. With the higher count,
    // `maxUnavailable` would be too large, and pods that must stay would be removed.
    const int64_t replicas =
        std::min<int64_t>(countAt(present, "/spec/replicas"), std::max(group.most, group.count));
    deployment["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"] =
        std::max<int64_t>(replicas - staying, 0);
    if (going < full.readyPods / 2) {
        sooner(out.requeueAfter, untilAfter(full.since + steps * kBetweenOldPods, observed.now));
    }
    return true;
}

}  // namespace plan
