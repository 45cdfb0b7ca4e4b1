#include "plan/web/state.h"

#include <algorithm>
#include <format>
#include <set>

#include "api/condition.h"
#include "api/labels.h"
#include "api/object.h"
#include "base/text.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/requests.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/common/web_groups.h"
#include "plan/common/worst_cause.h"
#include "plan/pod/web_pods.h"
#include "plan/recreate/stop.h"
#include "plan/web/connections.h"
#include "plan/web/floor.h"
#include "plan/web/releases.h"
#include "plan/web/resize.h"
#include "plan/web/scaling_warnings.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr const char* kZonesCondition = "ZonesSatisfied";
constexpr const char* kZoneLost = "ZoneLost";

// One Deployment of the tier, as it is.
struct Part {
    WebGroup group;
    int64_t wanted = 0;
    int64_t replicas = 0;
    int64_t ready = 0;
    int64_t available = 0;
    std::string doing;
    std::optional<Cause> cause;
    std::optional<ResizeProgress> resize;

    bool satisfied() const { return available >= group.least; }
};

// "0/6 nodes are available: 6 node(s) didn't match ..." says nothing of a zone that no node is in.
void explainZone(const std::string& zone, Cause& cause) {
    if (zone.empty()) {
        return;
    }
    cause.part = zone;
    if (cause.reason == "Unschedulable" &&
        cause.detail.find("node affinity/selector") != std::string::npos) {
        cause.detail =
            "no node with topology.kubernetes.io/zone=" + zone + " has room (" + cause.detail + ")";
        cause.fix = "label or add nodes, or take the zone out of `zones`";
    }
}

// Its Deployment is paused on the way and counts no pod as up to date then.
void explainResize(const ScalableApp& app, const Json& deployment,
                   const std::vector<const Json*>& children, Part& part) {
    if (auto pod = webTemplate(app, part.group.zone)) {
        part.doing = "Resizing";
        part.resize = resizeProgress(deployment, *pod, children);
    }
}

Part partOf(const ScalableApp& app, const WebGroup& group,
            const std::vector<const Json*>& children) {
    auto workload = workloadOf(group.name, children);
    const auto* deployment = workload.deployment;
    Part out;
    out.group = group;
    out.wanted = deployment == nullptr
                     ? group.least
                     : base::intAt(*deployment, "/spec/replicas").value_or(group.least);
    out.replicas = countAt(deployment, "/status/replicas");
    out.ready = countAt(deployment, "/status/readyReplicas");
    // A pod that waits for `minReadySeconds` already serves.
    out.available = std::max(countAt(deployment, "/status/availableReplicas"),
                             countAt(deployment, "/status/readyReplicas"));
    out.doing = unfinished(workload, out.wanted, out.available, group.least);
    out.cause = rootCause(workload);
    if (out.cause) {
        explainZone(group.zone, *out.cause);
    }
    if (deployment != nullptr && isResizing(*deployment)) {
        explainResize(app, *deployment, children, out);
    }
    return out;
}

// Everything that is known of the tier, read once.
struct Web {
    std::vector<Part> parts;
    std::vector<Part> leaving;
    std::vector<const Json*> readyPods;
    std::optional<std::chrono::milliseconds> requeueAfter;

    int64_t sum(int64_t Part::*count) const {
        int64_t out = 0;
        for (const auto* list : {&parts, &leaving}) {
            for (const auto& part : *list) {
                out += part.*count;
            }
        }
        return out;
    }
};

Web webOf(const ScalableApp& app, const Observed& observed) {
    auto children = childrenOf(observed, kWebTier);
    auto handover = handoverOf(app, observed);
    Web out{.parts = {}, .leaving = {}, .readyPods = {}, .requeueAfter = handover.requeueAfter};
    for (const auto& group : webGroups(app, handover.lost())) {
        out.parts.push_back(partOf(app, group, children));
    }
    for (const auto* deployment : handover.leaving) {
        WebGroup group{.zone = zoneOf(*deployment),
                       .name = base::stringAt(*deployment, "/metadata/name").value_or("")};
        out.leaving.push_back(partOf(app, group, children));
        out.leaving.back().wanted = 0;
    }
    out.readyPods = readyPodsOf(children);
    return out;
}

std::string doingOf(const Web& web) {
    for (const auto& part : web.parts) {
        if (!part.doing.empty()) {
            return part.doing;
        }
    }
    return web.leaving.empty() ? "" : "Moving";
}

// ", 2 of 6 resized in place"; empty: none is to be.
std::string resizeText(const Web& web) {
    ResizeProgress all;
    for (const auto& part : web.parts) {
        all.done += part.resize ? part.resize->done : 0;
        all.pods += part.resize ? part.resize->pods : 0;
    }
    return all.pods == 0 ? ""
                         : ", " + std::to_string(all.done) + " of " + std::to_string(all.pods) +
                               " resized in place";
}

std::vector<SinglePoint> singlePoints(const ScalableApp& app, const Web& web) {
    if (leastPods(app) == 1) {
        return {{kWebTier, "the only pod",
                 "requests fail while it restarts or moves; set " +
                     std::string(app.web.autoscaling ? "`web.autoscaling.minReplicas`"
                                                     : "`web.replicas`") +
                     " to 2 or more"}};
    }
    return sharedPlaces(kWebTier, web.readyPods);
}

void reportEffective(const ScalableApp& app, api::Part<api::Effective>& out) {
    if (!app.web.replicas && !app.web.autoscaling) {
        out.edit().web.edit().replicas = app.web.leastReplicas();
    }
    if (leastPods(app) != app.web.leastReplicas()) {
        out.edit().web.edit().minReplicas = leastPods(app);
    }
    if (needsCpuRequest(app)) {
        out.edit().web.edit().cpuRequest = kDefaultCpuRequest;
    }
}

// --- zones

std::vector<api::ZoneStatus> zoneStatuses(const ScalableApp& app, const Web& web) {
    std::vector<api::ZoneStatus> out;
    for (const auto& zone : app.zones) {
        const auto& parts = zone.weight > 0 ? web.parts : web.leaving;
        const auto part =
            std::ranges::find(parts, zone.name, [](const Part& one) { return one.group.zone; });
        out.push_back({.name = zone.name,
                       .weight = zone.weight,
                       .replicas = part == parts.end() ? 0 : part->replicas,
                       .ready = part == parts.end() ? 0 : part->ready});
    }
    for (const auto& part : web.leaving) {
        const auto& zone = part.group.zone;
        if (!zone.empty() && !std::ranges::contains(app.zones, zone, &api::Zone::name)) {
            out.push_back({.name = zone, .replicas = part.replicas, .ready = part.ready});
        }
    }
    return out;
}

// Whether each zone has its share, and what of the pods is still elsewhere.
ExtraCondition zonesCondition(const Web& web) {
    ExtraCondition out{
        .type = kZonesCondition, .value = true, .reason = "Satisfied", .message = ""};
    auto tell = [&](const Part& part, const std::string& text) {
        out.message += (out.message.empty() ? "" : "; ") +
                       (part.group.zone.empty() ? "no zone" : part.group.zone) + ": " + text;
    };
    for (const auto& part : web.parts) {
        if (!part.satisfied() || part.group.lost) {
            out.value = false;
            out.reason = part.group.lost || out.reason == kZoneLost ? kZoneLost : "ZoneShort";
        }
        tell(part,
             (part.cause && !part.cause->starting ? part.cause->reason + ", " : "") +
                 countOf(part.ready, part.group.least) +
                 (part.group.lost ? ", the other zones have its share until it is back" : ""));
    }
    for (const auto& part : web.leaving) {
        if (out.value) {
            out.value = false;
            out.reason = "Moving";
        }
        tell(part, "leaving, " + std::to_string(part.ready) +
                       (part.ready == 1 ? " pod still serves" : " pods still serve"));
    }
    return out;
}

void tellOfLost(const ScalableApp& app, const ExtraCondition& now, TierState& out) {
    const auto* before = api::findCondition(app.status.conditions, kZonesCondition);
    bool was = before != nullptr && before->reason == kZoneLost;
    bool is = now.reason == kZoneLost;
    if (was != is) {
        out.events.push_back({.warning = is,
                              .reason = is ? kZoneLost : "ZoneBack",
                              .action = "Scale",
                              .note = std::string(kWebTier) + ": " + now.message});
    }
}

void putZones(const ScalableApp& app, const Web& web, TierState& out) {
    if (app.zones.empty()) {
        return;
    }
    auto& status = out.summary.web.edit();
    status.zones = zoneStatuses(app, web);
    status.zoneSummary =
        std::format("{}/{}", std::ranges::count_if(web.parts, &Part::satisfied), web.parts.size());
    out.conditions.push_back(zonesCondition(web));
    tellOfLost(app, out.conditions.back(), out);
}

// --- autoscaling

// What an autoscaler says of its own work; null: nothing yet.
const Json* scalingOf(const Json& autoscaler) {
    return api::conditionOf(autoscaler, "ScalingActive");
}

// Without pods there is nothing to measure, which is asked for.
bool seesNothing(const Json* scaling) {
    return scaling != nullptr && base::textAt(*scaling, "/status") == api::kFalse &&
           base::textAt(*scaling, "/reason") != "ScalingDisabled";
}

// Pods may serve well with an autoscaler that sees nothing, until more is asked of them.
void putScaling(const ScalableApp& app, const Observed& observed, TierState& out) {
    if (!app.web.autoscaling) {
        return;
    }
    ExtraCondition told{.type = kScalingCondition,
                        .value = true,
                        .reason = "Active",
                        .message = "CPU metrics are available"};
    bool seen = false;
    for (const auto* child : childrenOf(observed, kWebTier)) {
        const auto* scaling = scalingOf(*child);
        seen = seen || scaling != nullptr;
        if (seesNothing(scaling)) {
            told.value = false;
            told.reason = base::textAt(*scaling, "/reason", "Unknown");
            told.message = (hasFloor(app) ? "CPU is not measured, so only requests and schedules "
                                            "change the replica count: "
                                          : "the replica count does not change: ") +
                           base::textAt(*scaling, "/message");
        }
    }
    if (seen) {
        out.conditions.push_back(told);
    }
}

// Empty while the zones' Deployments differ.
std::string imageOfDeployments(const Observed& observed) {
    std::set<std::string> images;
    for (const auto* child : childrenOf(observed, kWebTier)) {
        if (base::viewAt(*child, "/kind") == "Deployment") {
            images.insert(base::textAt(*child, "/spec/template/spec/containers/0/image"));
        }
    }
    return images.size() == 1 ? *images.begin() : "";
}

// A Deployment does not count the pods that terminate, although they still serve.
bool mayStillHavePods(const Observed& observed) {
    constexpr std::chrono::seconds kUntilNodeIsLost{30};
    return std::ranges::any_of(childrenOf(observed, kWebTier), [&](const Json* child) {
        return runsOrMayStartPods(*child) && mayRun(*child, observed.now - kUntilNodeIsLost);
    });
}

void warnOfSettingsOutOfReach(const ScalableApp& app, TierState& out) {
    if (app.web.recreates && api::peerOf(app.geo) != nullptr) {
        out.warnings.push_back(
            {.reason = "PartiallyEnforced",
             .message = "`web.rollout: Recreate` stops only the pods of this region: scale the "
                        "other region's web pods to 0 before a release"});
    }
}

}  // namespace

bool lacksMetrics(const Json& autoscaler, base::WallTime now) {
    const auto* scaling = scalingOf(autoscaler);
    base::WallTime since;
    return seesNothing(scaling) &&
           base::parseTime(base::textAt(*scaling, "/lastTransitionTime"), since) &&
           now - since >= std::chrono::minutes(1);
}

TierState webState(const ScalableApp& app, const Observed& observed) {
    auto web = webOf(app, observed);
    int64_t least = leastPods(app);
    int64_t wanted = web.sum(&Part::wanted);
    int64_t ready = web.sum(&Part::ready);

    TierState out;
    out.serving = least > 0 && web.sum(&Part::available) >= least;
    out.progress = countOf(ready, wanted) + resizeText(web);
    out.doing = doingOf(web);
    for (const auto& part : web.parts) {
        keepWorse(out.cause, part.cause);
    }
    if (least > 0 && recreateStopsWeb(app)) {
        out.doing = "RollingOut";
        out.progress = "stopped for the release";
        out.cause.reset();
    } else if (least == 0 && mayStillHavePods(observed)) {
        out.serving = web.sum(&Part::available) > 0;
        out.doing = web.sum(&Part::replicas) > 0 ? "RollingOut" : kScalingToZero;
        out.progress = "scaling to zero";
        // No event tells that the grace period of a pod on a lost node is over.
        sooner(web.requeueAfter, std::chrono::seconds(30));
        out.cause.reset();
    } else if (least == 0) {
        out.doing = kScaledToZero;
        out.progress = "scaled to zero, so nothing serves; raise `replicas` to serve";
        out.cause.reset();
    }
    out.settled = out.doing.empty();
    out.requeueAfter = web.requeueAfter;
    out.summary.web = api::WebStatus{
        .replicas = web.sum(&Part::replicas),
        .ready = ready,
        .selector = std::format("{}={},{}={}", api::kAppLabel, app.name, api::kTierLabel, kWebTier),
        .summary = std::format("{}/{}", ready, wanted)};
    reportRelease(app, imageOfDeployments(observed), out);
    putZones(app, web, out);
    putScaling(app, observed, out);
    reportEffective(app, out.summary.effective);
    reportFloor(app, observed, out);
    reportConnections(app, observed, out);
    warnOfScaling(app, observed, wanted, out);
    warnOfSettingsOutOfReach(app, out);
    out.singlePoints = singlePoints(app, web);
    warnOfMissingRequests(observed, kWebTier, "web.resources", out);
    out.endpoints = {{kWebTier, "http://" + app.name + "." + app.namespace_ + ".svc"}};
    return out;
}

std::optional<Hop> webHop(const HopEvidence& seen) {
    const auto& web = *seen.status.web;
    // The pods are counted here until the operator has written a status.
    const auto summary =
        web.summary.empty() ? std::format("{}/{}", seen.readyPods, seen.pods) : web.summary;
    auto asked = base::stringAt(seen.app, "/spec/web/image").value_or("?");
    auto serves = seen.image.empty() ? asked : seen.image;
    Hop hop{.name = kWebTier,
            .detail = summary + " ready, image " + serves +
                      (serves == asked ? "" : " (asked for: " + asked + ")"),
            .works = seen.readyPods > 0};
    auto most = base::intAt(seen.app, "/spec/web/autoscaling/maxReplicas");
    if (most) {
        hop.detail +=
            ", scales from " +
            std::to_string(base::intAt(seen.app, "/spec/web/autoscaling/minReplicas").value_or(1)) +
            " to " + std::to_string(*most);
    }
    if (!web.zones.empty()) {
        hop.detail += ", zones " + base::join(web.zones, " ", [](const api::ZoneStatus& zone) {
                          return std::format("{}:{}{}", zone.name, zone.ready,
                                             zone.weight == 0 ? " (drained)" : "");
                      });
    }
    return hop;
}

}  // namespace plan
