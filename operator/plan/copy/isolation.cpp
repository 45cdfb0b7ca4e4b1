#include "plan/copy/isolation.h"

#include <algorithm>
#include <string>
#include <utility>

#include "api/labels.h"
#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/copy_gate.h"
#include "plan/common/filled.h"
#include "plan/common/job_runs.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/servers_ready.h"
#include "plan/copy/embedded.h"
#include "plan/database/bundle.h"
#include "plan/pod/pod_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// The check has the tier of the mask, or the database's own policy could be what blocks it.
constexpr const char* kCheckLabel = "scalableapp.dev/isolation-check";
constexpr const char* kUnknownIsolation = "Unknown";

std::string isolationName(const ScalableApp& app) {
    return app.name + "-isolation";
}

std::string isolationCheckName(const ScalableApp& app) {
    return isolationName(app) + "-check";
}

// To any address, because a node's DNS cache has no labels. OpenShift's DNS pods listen on 5353.
Json rulesForDns() {
    const auto portsOf = [](int64_t port) {
        return Json::array(
            {{{"protocol", "UDP"}, {"port", port}}, {{"protocol", "TCP"}, {"port", port}}});
    };
    const Json openShift{{"namespaceSelector",
                          {{"matchLabels", {{"kubernetes.io/metadata.name", "openshift-dns"}}}}}};
    return Json::array(
        {{{"ports", portsOf(53)}}, {{"ports", portsOf(5353)}, {"to", Json::array({openShift})}}});
}

Json egressPolicy(const ScalableApp& app, const std::string& name, Json pods, Json rules) {
    Json out = childOf(app, "networking.k8s.io/v1", "NetworkPolicy", name, kCopyTier);
    out["spec"] = {{"podSelector", std::move(pods)},
                   {"policyTypes", {"Egress"}},
                   {"egress", std::move(rules)}};
    return out;
}

// Servers and proxies stay free, because they need the API server and the store of the backups.
Json policyOfPrograms(const ScalableApp& app) {
    const Json own{{api::kAppLabel, app.name}};
    const Json programs{
        {"key", api::kTierLabel},
        {"operator", "In"},
        {"values", {"web", "canary", "workers", "jobs", "migration", kCopyTier, api::kRunTier}}};
    const Json notTheCheck{{"key", kCheckLabel}, {"operator", "DoesNotExist"}};
    auto rules = rulesForDns();
    rules.push_back({{"to", podsWith(own)}});
    return egressPolicy(
        app, isolationName(app),
        {{"matchLabels", own}, {"matchExpressions", Json::array({programs, notTheCheck})}},
        std::move(rules));
}

Json isolationCheckJob(const ScalableApp& app) {
    constexpr int64_t kNobody = 65534;
    Json container{{"name", "probe"},
                   {"image", app.database->image},
                   {"command", Json::array({"/bin/sh", "-c", withoutComments(kCopyIsolationCheckSh),
                                            "sh", hostOf(app, databaseWriteName(app))})},
                   {"resources",
                    {{"requests", {{"cpu", "10m"}, {"memory", "32Mi"}}},
                     {"limits", {{"cpu", "100m"}, {"memory", "64Mi"}}}}},
                   {"securityContext", lockedContainer()}};
    if (!app.platform.openShift) {
        container["securityContext"]["runAsUser"] = kNobody;
    }
    Json labels = labelsFor(app, kCopyTier);
    labels[kCheckLabel] = "true";
    Json pod{{"metadata", {{"labels", labels}}},
             {"spec",
              {{"automountServiceAccountToken", false},
               {"enableServiceLinks", false},
               {"restartPolicy", "Never"},
               {"securityContext",
                {{"runAsNonRoot", true}, {"seccompProfile", {{"type", "RuntimeDefault"}}}}},
               {"containers", Json::array({std::move(container)})}}}};
    // With the labels of the web pods, for which other policies may make exceptions.
    auto overrides = app.web.overrides;
    overrides.podTemplatePatch.clear();
    overrides.imagePullSecrets = app.database->overrides.imagePullSecrets;
    Json out = childOf(app, "batch/v1", "Job", isolationCheckName(app), kCopyTier);
    out["spec"] = {{"backoffLimit", 2},
                   {"activeDeadlineSeconds", 120},
                   {"template", withOverrides(std::move(pod), overrides, labels).value()}};
    return out;
}

// Empty: it has not ended.
std::string isolationVerdict(const ScalableApp& app, const Observed& observed) {
    if (!app.database) {
        return kUnknownIsolation;
    }
    const auto* job = findChild(observed, "Job", isolationCheckName(app));
    if (job == nullptr) {
        return "";
    }
    for (const auto* pod : podsOfJob(*job, observed)) {
        if (const auto end = api::mainContainerStatus(*pod).exit;
            end && (end->message == "Enforced" || end->message == "NotEnforced")) {
            return end->message;
        }
    }
    if (!isFinished(*job)) {
        return "";
    }
    // The pod of a finished Job may have been removed since.
    return base::textAt(app.remembered.copy, "/isolation", kUnknownIsolation);
}

}  // namespace

void addIsolation(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    if (!app.copy->isolated) {
        return;
    }
    out.objects.push_back(policyOfPrograms(app));
    if (!app.database) {
        return;
    }
    const auto name = isolationCheckName(app);
    out.objects.push_back(egressPolicy(
        app, name, {{"matchLabels", {{api::kAppLabel, app.name}, {kCheckLabel, "true"}}}},
        rulesForDns()));
    if (const auto* job = findChild(observed, "Job", name)) {
        out.staying.push_back(job);
    } else if (!observed.assumeServing && findChild(observed, "NetworkPolicy", name) != nullptr &&
               serversAreReady(app, observed)) {
        out.objects.push_back(isolationCheckJob(app));
    }
}

bool awaitsIsolation(const ScalableApp& app, const Observed& observed) {
    return app.copy->isolated &&
           findChild(observed, "NetworkPolicy", isolationName(app)) == nullptr;
}

void reportIsolation(const ScalableApp& app, const Observed& observed, TierState& out) {
    if (!app.copy->isolated) {
        return;
    }
    const auto verdict = isolationVerdict(app, observed);
    if (verdict.empty()) {
        if (out.settled) {
            out.settled = false;
            out.doing = "CheckingIsolation";
            out.progress = "a Job checks whether the cluster enforces `copy.isolated`";
        }
        return;
    }
    out.summary["isolation"] = verdict;
    const auto again =
        "; to check again: kubectl delete job -n " + app.namespace_ + " " + isolationCheckName(app);
    if (verdict == "NotEnforced") {
        out.warnings.push_back(
            {.reason = "IsolationNotEnforced",
             .message = "the copy's programs can still reach other addresses, because the cluster "
                        "does not enforce NetworkPolicies or another one allows it: use a network "
                        "plugin that does, or a namespace without such a policy" +
                        again});
    } else if (verdict == kUnknownIsolation) {
        out.warnings.push_back(
            {.reason = "IsolationUnknown",
             .message = "the operator cannot tell whether the cluster enforces `copy.isolated`, "
                        "because " +
                        (app.database ? "its check had no result" + again
                                      : "its check needs a `database`: try a connection with "
                                        "`kubectl scalableapp run`")});
    }
}

}  // namespace plan
