#include "plan/queue/placement.h"

#include <algorithm>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/patches.h"
#include "plan/pod/pod_template.h"
#include "plan/queue/backlog.h"
#include "plan/queue/queue.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

constexpr const char* kUncountedLabel = "scalableapp.dev/spread-relaxed";
constexpr const char* kUncountedPath = "/metadata/labels/scalableapp.dev~1spread-relaxed";

// Returns the constraints that spread brokers over zones and nodes, ignoring tainted nodes. A
// Pending broker is better than two on one node or in one zone. Those two would fail together, and
// their volumes would keep them from moving apart later.
Json brokerSpreadConstraints(const ScalableApp& app) {
    auto out = Json::array();
    const Json counted{{"matchLabels", selectorFor(app, kQueueTier)},
                       {"matchExpressions",
                        Json::array({{{"key", kUncountedLabel}, {"operator", "DoesNotExist"}}})}};
    for (const char* domain : {kZoneDomain, kNodeDomain}) {
        // The zone constraint is hard only if the spec lists `zones`. A hard one rules out nodes
        // without a zone label, and many clusters have no such labels.
        bool hard = domain == std::string(kNodeDomain) || !app.zones.empty();
        out.push_back({{"maxSkew", 1},
                       {"topologyKey", domain},
                       {"whenUnsatisfiable", hard ? "DoNotSchedule" : "ScheduleAnyway"},
                       {"nodeTaintsPolicy", "Honor"},
                       {"labelSelector", counted}});
    }
    return out;
}

// Returns an affinity that prefers the spec's zones. It does not require them: if a zone is removed
// from the spec, a broker whose volume is in that zone must still be able to run there.
Json inNamedZones(const ScalableApp& app) {
    auto names = Json::array();
    for (const auto& zone : app.zones) {
        names.push_back(zone.name);
    }
    Json inZones{{"key", kZoneDomain}, {"operator", "In"}, {"values", std::move(names)}};
    Json preference{{"weight", 100},
                    {"preference", {{"matchExpressions", Json::array({std::move(inZones)})}}}};
    return {{"nodeAffinity",
             {{"preferredDuringSchedulingIgnoredDuringExecution",
               Json::array({std::move(preference)})}}}};
}

bool isKeptFromItsData(const Json& pod, const Observed& observed) {
    const auto* claim =
        findChild(observed, "PersistentVolumeClaim", "data-" + textAt(pod, "/metadata/name"));
    const auto& conditions = base::arrayAt(pod, "/status/conditions");
    return claim != nullptr && !annotationOf(*claim, kMemberAnnotation).empty() &&
           std::ranges::any_of(conditions, [](const Json& one) {
               return textAt(one, "/type") == "PodScheduled" && textAt(one, "/status") == "False" &&
                      textAt(one, "/message").contains("topology spread");
           });
}

}  // namespace

void placeBroker(const ScalableApp& app, Json& podSpec) {
    podSpec["topologySpreadConstraints"] = brokerSpreadConstraints(app);
    if (!app.zones.empty()) {
        podSpec["affinity"] = inNamedZones(app);
    }
}

std::vector<Patch> relaxSpread(const Observed& observed) {
    auto pods = childrenOf(observed, kQueueTier);
    std::erase_if(pods, [](const Json* child) { return textAt(*child, "/kind") != "Pod"; });
    std::vector<Patch> out;
    if (std::ranges::none_of(pods,
                             [&](const Json* pod) { return isKeptFromItsData(*pod, observed); })) {
        return out;
    }
    for (const auto* pod : pods) {
        if (textAt(*pod, "/spec/nodeName").empty() || base::at(*pod, kUncountedPath) != nullptr) {
            continue;
        }
        Json label{{"op", "add"}, {"path", kUncountedPath}, {"value", "true"}};
        out.push_back(
            {.apiVersion = "v1",
             .kind = "Pod",
             .namespace_ = textAt(*pod, "/metadata/namespace"),
             .name = textAt(*pod, "/metadata/name"),
             .subresource = "",
             .operations = Json::array({uidTest("/metadata/uid", *pod), std::move(label)})});
    }
    return out;
}

}  // namespace plan
