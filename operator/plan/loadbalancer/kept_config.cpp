#include "plan/loadbalancer/kept_config.h"

#include <sstream>

#include "api/condition.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/rollout.h"
#include "plan/diff.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/release/candidate.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

using base::Json;

// Raise it in a release that renders the same spec differently, or that upgrade rolls the balancers.
constexpr const char* kBalancerRendering = "1";
constexpr const char* kRenderingAnnotation = "scalableapp.dev/rendering";
constexpr const char* kPendingTemplateAnnotation = "scalableapp.dev/pending-template";

// The lines that follow the cluster's state: zones, regions, the serving release and the edges' key.
std::string linesFromClusterState(const Json& pod) {
    std::istringstream config(annotationOf(pod, kBalancerConfigAnnotation));
    std::string out;
    for (std::string line; std::getline(config, line);) {
        if (line.starts_with("    server-template ") || line.starts_with("    http-check send ") ||
            line.starts_with("    http-request set-src req.hdr(x-real-ip)")) {
            out += line;
        }
    }
    return out;
}

bool balancersRanThisSpec(const api::ScalableApp& app) {
    const auto* ready = api::findCondition(app.conditions, "LoadBalancerReady");
    return ready != nullptr && ready->status == api::kTrue &&
           ready->observedGeneration == app.generation;
}

Json withRunningConfig(Json pod, const Json& runningPod) {
    for (const auto& [key, value] : pod["metadata"]["annotations"].items()) {
        if (key == kBalancerConfigAnnotation || key.ends_with(".lua")) {
            value = annotationOf(runningPod, key);
        }
    }
    return pod;
}

}  // namespace

void keepBalancerConfig(const api::ScalableApp& app, const Observed& observed, Json& deployment) {
    deployment["metadata"]["annotations"][kRenderingAnnotation] = kBalancerRendering;
    const auto* running = findChild(observed, "Deployment", balancerName(app));
    const auto* runningPod = running == nullptr ? nullptr : base::at(*running, "/spec/template");
    // A canary test needs the counts of the current configuration.
    if (runningPod == nullptr || !annotationOf(*running, kRestartRequested).empty() ||
        countAt(findChild(observed, "Deployment", canaryName(app)), "/spec/replicas") > 0) {
        return;
    }
    Json& pod = deployment["spec"]["template"];
    const auto pending = annotationOf(*running, kPendingTemplateAnnotation);
    const bool onlyOperatorChanged =
        annotationOf(*running, kRenderingAnnotation) == kBalancerRendering
            ? !pending.empty() && pending == intentHash(pod)
            : balancersRanThisSpec(app) &&
                  linesFromClusterState(pod) == linesFromClusterState(*runningPod);
    if (!onlyOperatorChanged || !differs(pod, *runningPod)) {
        return;
    }
    if (Json kept = withRunningConfig(pod, *runningPod); !differs(kept, *runningPod)) {
        deployment["metadata"]["annotations"][kPendingTemplateAnnotation] = intentHash(pod);
        pod = std::move(kept);
    }
}

void reportKeptBalancerConfig(const api::ScalableApp& app, const Observed& observed,
                              TierState& out) {
    const auto* running = findChild(observed, "Deployment", balancerName(app));
    if (running == nullptr || annotationOf(*running, kPendingTemplateAnnotation).empty()) {
        return;
    }
    out.warnings.push_back(
        {.reason = "BalancerConfigOutdated",
         .message = "the load balancers run the configuration of an earlier operator. "
                    "They are updated with their next rollout from a spec "
                    "change, or with: kubectl annotate deployment -n " +
                    app.namespace_ + " " + balancerName(app) + " " + kRestartRequested + "=true"});
}

}  // namespace plan
