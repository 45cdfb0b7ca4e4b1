#include "plan/release/evidence.h"

#include <algorithm>
#include <set>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/rollout.h"
#include "plan/routing.h"

namespace plan {
namespace {

using base::Json;

bool hasOnlyCurrentPods(const Json* deployment) {
    return countAt(deployment, "/status/observedGeneration") >=
               countAt(deployment, "/metadata/generation") &&
           countAt(deployment, "/status/updatedReplicas") ==
               countAt(deployment, "/status/replicas");
}

void readWebTier(const api::ScalableApp& app, const Observed& observed, CanaryEvidence& out) {
    out.isNew = isNewRelease(app, observed);
    std::set<std::string> releases;
    for (const auto* deployment : liveWebDeployments(observed)) {
        out.readyWebPods += countAt(deployment, "/status/readyReplicas");
        releases.insert(
            hasOnlyCurrentPods(deployment) ? annotationOf(*deployment, kReleaseIdAnnotation) : "");
    }
    out.rolledOutRelease = releases.size() == 1 && out.readyWebPods > 0 ? *releases.begin() : "";
}

void readCanaryPods(const api::ScalableApp& app, const Observed& observed, CanaryEvidence& out) {
    const auto release = canaryReleaseId(app);
    const auto children = childrenOf(observed, kCanaryTier);
    const auto isCurrent = [&](const Json& pod) {
        return annotationOf(pod, kReleaseIdAnnotation) == release;
    };
    out.onlyCurrentPods = true;
    for (const auto* pod : children) {
        if (base::viewAt(*pod, "/kind") != "Pod" ||
            base::at(*pod, "/metadata/deletionTimestamp") != nullptr) {
            continue;
        }
        const bool ready = isReadyPod(*pod);
        if (!isCurrent(*pod)) {
            out.onlyCurrentPods = out.onlyCurrentPods && !ready;
            continue;
        }
        // A missed Lease alone may be a busy kubelet.
        if (observed.overdueNodes.contains(base::textAt(*pod, "/spec/nodeName")) &&
            (!ready || (!out.reports.empty() && !out.anyReachesCanary()))) {
            out.nodeLost = true;
            continue;
        }
        out.readyPods += ready ? 1 : 0;
        for (const char* list : {"/status/containerStatuses", "/status/initContainerStatuses"}) {
            for (const auto& container : base::arrayAt(*pod, list)) {
                out.restarts = std::max(out.restarts, countAt(&container, "/restartCount"));
            }
        }
    }
    const auto* pods =
        out.deployment == nullptr ? nullptr : base::at(*out.deployment, "/spec/template");
    if (pods != nullptr && isCurrent(*pods)) {
        out.cause = rootCause(workloadOf(canaryName(app), children));
    }
}

std::string applicableRequest(const api::ScalableApp& app, const Json& deployment) {
    const auto text = annotationOf(deployment, kCanaryRequestAnnotation);
    const auto verb = text.substr(0, text.find(' '));
    const auto recorded = canaryRecordIn(app.remembered.canary);
    const bool applies = text == verb + " " + recorded.release &&
                         recorded.release == canaryReleaseId(app) &&
                         canaryRequestApplies(verb, recorded.step);
    return applies ? verb : "";
}

}  // namespace

bool CanaryEvidence::shareInForce() const {
    return std::ranges::any_of(reports, [](const auto& report) { return report.percent > 0; });
}

bool CanaryEvidence::anyReachesCanary() const {
    return std::ranges::any_of(reports, [](const auto& report) { return report.servers > 0; });
}

bool CanaryEvidence::allReachCanary() const {
    return allReport &&
           std::ranges::all_of(reports, [](const auto& report) { return report.servers > 0; });
}

bool CanaryEvidence::allCount(int64_t test) const {
    return allReport &&
           std::ranges::all_of(reports, [&](const auto& report) { return report.test == test; });
}

CanaryEvidence canaryEvidence(const api::ScalableApp& app, const Observed& observed) {
    CanaryEvidence out;
    out.reports = shareReports(observed);
    out.allReport = !out.reports.empty() && out.reports.size() >= sharePolls(observed).size() &&
                    innerEntryOf(app, observed) == kBalancerTier;
    out.deployment = findChild(observed, "Deployment", canaryName(app));
    if (out.deployment != nullptr) {
        out.request = applicableRequest(app, *out.deployment);
    }
    readWebTier(app, observed, out);
    readCanaryPods(app, observed, out);
    return out;
}

}  // namespace plan
