#include "cli/check/checks.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "api/object.h"
#include "base/json.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kZonePointer = "/metadata/labels/topology.kubernetes.io~1zone";

std::string counted(size_t count, const std::string& word) {
    return std::to_string(count) + " " + word + (count == 1 ? "" : "s");
}

Check good(std::string what) {
    return {Verdict::Good, std::move(what), ""};
}

const char* word(Verdict verdict) {
    switch (verdict) {
        case Verdict::Good:
            return "good";
        case Verdict::Warning:
            return "warning";
        case Verdict::Bad:
            break;
    }
    return "bad";
}

const char* mark(Verdict verdict) {
    switch (verdict) {
        case Verdict::Good:
            return "✔ ";
        case Verdict::Warning:
            return "! ";
        case Verdict::Bad:
            break;
    }
    return "✖ ";
}

// Applications need the operator; the chart can leave chaos out.
Check notInstalled(const std::string& component) {
    std::string what = "no " + component + " is installed";
    if (component == "chaos") {
        return {Verdict::Warning, what,
                "experiments are not run: helm upgrade with --set chaos.enabled=true"};
    }
    return {Verdict::Bad, what,
            "helm install scalableapp charts/scalableapp -n scalableapp-system "
            "--create-namespace"};
}

}  // namespace

Check serverCheck(const Json& version) {
    std::string major = textAt(version, "/major");
    std::string minor = textAt(version, "/minor");  // some providers write "30+"
    std::string what = "Kubernetes " + major + "." + minor;
    bool enough = major == "1" && std::atoi(minor.c_str()) >= kOldestMinor;
    if (enough) {
        return good(what);
    }
    return {Verdict::Bad, what,
            "1." + std::to_string(kOldestMinor) + " or newer is needed: upgrade the cluster"};
}

Check metricsCheck(const Json* apiService) {
    if (apiService == nullptr) {
        return {Verdict::Warning, "no metrics API",
                "`autoscaling` needs it: install metrics-server"};
    }
    if (!api::hasCondition(*apiService, "Available")) {
        return {Verdict::Warning, "the metrics API does not answer",
                "`autoscaling` needs it: kubectl describe apiservice v1beta1.metrics.k8s.io"};
    }
    return good("metrics API");
}

Check nodesCheck(const std::vector<Json>& nodes) {
    std::set<std::string> zones;
    size_t ready = 0;
    for (const auto& node : nodes) {
        if (api::hasCondition(node, "Ready")) {
            ++ready;
            zones.insert(textAt(node, kZonePointer));
        }
    }
    zones.erase("");
    std::string what = counted(ready, "Ready node") + " in " + counted(zones.size(), "zone");
    if (ready == 0) {
        return {Verdict::Bad, what, "nothing can run: kubectl get nodes"};
    }
    if (ready == 1) {
        return {Verdict::Warning, what,
                "every application is lost with the only node: add another"};
    }
    if (zones.size() < 2) {
        return {Verdict::Warning, what,
                "pods cannot spread over zones: label nodes with topology.kubernetes.io/zone"};
    }
    return good(what);
}

Check rightsCheck(bool allowed) {
    if (allowed) {
        return good("may create CRDs and ClusterRoles");
    }
    return {Verdict::Bad, "may not create CRDs and ClusterRoles",
            "install as a cluster administrator"};
}

Check definitionCheck(const std::string& name, const Json* definition) {
    if (definition == nullptr) {
        return {
            Verdict::Bad, "definition " + name + " is missing",
            "helm install scalableapp charts/scalableapp, or: kubectl apply --server-side -f crds"};
    }
    if (!api::hasCondition(*definition, "Established")) {
        return {Verdict::Bad, "definition " + name + " is not established",
                "kubectl describe crd " + name};
    }
    return good("definition " + name);
}

Check processCheck(const std::string& component, const std::vector<Json>& deployments) {
    if (deployments.empty()) {
        return notInstalled(component);
    }
    int64_t ready = 0;
    int64_t wanted = 0;
    for (const auto& deployment : deployments) {
        ready += base::intAt(deployment, "/status/readyReplicas").value_or(0);
        wanted += base::intAt(deployment, "/spec/replicas").value_or(1);
    }
    std::string namespace_ = textAt(deployments.front(), "/metadata/namespace");
    std::string what = component + ": " + std::to_string(ready) + " of " + std::to_string(wanted) +
                       " pods ready in " + namespace_;
    std::string look =
        "kubectl -n " + namespace_ + " get pods -l app.kubernetes.io/component=" + component;
    if (ready == 0) {
        return {Verdict::Bad, what, "nothing is reconciled: " + look};
    }
    if (ready < wanted) {
        return {Verdict::Warning, what, look};
    }
    if (wanted == 1 && component == "operator") {
        return {Verdict::Warning, what, "a second replica takes over at once: --set replicas=2"};
    }
    return good(what);
}

Check appsCheck(const std::vector<Json>& apps) {
    size_t ready = 0;
    std::string first;
    for (const auto& app : apps) {
        if (api::hasCondition(app, "Ready")) {
            ++ready;
        } else if (first.empty()) {
            first = "kubectl scalableapp status " + textAt(app, "/metadata/name") + " -n " +
                    textAt(app, "/metadata/namespace");
        }
    }
    std::string what =
        std::to_string(ready) + " of " + counted(apps.size(), "application") + " Ready";
    return first.empty() ? good(what) : Check{Verdict::Warning, what, first};
}

Verdict verdictOfWarning(const api::WarningStatus& warning, const api::AppStatus& status) {
    const auto& reason = warning.reason;
    const bool undecided = reason == "EarlierRepository" && status.backup->decisionNeeded;
    return undecided || reason == "HostShared" || reason == "ConfigMapMissing" ? Verdict::Bad
                                                                               : Verdict::Warning;
}

std::vector<Check> warningChecks(const std::vector<Json>& apps) {
    std::map<std::string, Check> first;
    std::map<std::string, std::set<const Json*>> affected;
    for (const auto& app : apps) {
        const auto status = api::statusIn<api::AppStatus>(app);
        for (const auto& warning : status.warnings) {
            const auto& reason = warning.reason;
            const Check check{verdictOfWarning(warning, status),
                              reason + ": " + textAt(app, "/metadata/namespace") + "/" +
                                  textAt(app, "/metadata/name"),
                              warning.message};
            if (auto& shown = first.try_emplace(reason, check).first->second;
                shown.verdict < check.verdict) {
                shown = check;
            }
            affected[reason].insert(&app);
        }
    }
    std::vector<Check> out;
    for (auto& [reason, check] : first) {
        const size_t others = affected[reason].size() - 1;
        check.what += others == 0 ? "" : " and " + counted(others, "other application");
        out.push_back(std::move(check));
    }
    return out;
}

std::vector<Check> conditionChecks(const std::vector<Json>& apps) {
    struct Subject {
        const char* type;
        const char* status;
        const char* what;
    };
    constexpr size_t kMostNames = 10;
    std::vector<Check> out;
    for (const auto& subject : {Subject{"RestartPending", "True", "a restart is pending"},
                                Subject{"BackupReady", "False", "no current backup"},
                                Subject{"ArchiveHealthy", "False", "the WAL archive is broken"},
                                Subject{"RehearsalPassed", "False", "the last rehearsal failed"},
                                Subject{"ShardsBackedUp", "False", "shards are not backed up"}}) {
        Check check{Verdict::Warning, subject.what, ""};
        size_t count = 0;
        for (const auto& app : apps) {
            const auto status = api::statusIn<api::StatusConditions>(app);
            const auto* condition = api::findCondition(status.conditions, subject.type);
            if (condition == nullptr || condition->status != subject.status ||
                ++count > kMostNames) {
                continue;
            }
            const auto name = textAt(app, "/metadata/name");
            const auto space = textAt(app, "/metadata/namespace");
            check.what.append(count == 1 ? ": " : ", ").append(space).append("/").append(name);
            if (count == 1) {
                check.remedy = std::string_view(subject.type) == "RestartPending"
                                   ? "kubectl scalableapp restart --pending -A --dry-run"
                                   : std::string("kubectl scalableapp status ")
                                         .append(name)
                                         .append(" -n ")
                                         .append(space);
            }
        }
        if (count > kMostNames) {
            check.what += " and " + counted(count - kMostNames, "other application");
        }
        if (count > 0) {
            out.push_back(std::move(check));
        }
    }
    return out;
}

bool allWell(const std::vector<Check>& checks) {
    return std::none_of(checks.begin(), checks.end(),
                        [](const Check& check) { return check.verdict == Verdict::Bad; });
}

std::string text(const std::vector<Check>& checks) {
    std::string out;
    for (const auto& check : checks) {
        out += mark(check.verdict) + check.what;
        out += check.remedy.empty() ? "\n" : "\n    " + check.remedy + "\n";
    }
    return out;
}

Json json(const std::vector<Check>& checks) {
    auto out = Json::array();
    for (const auto& check : checks) {
        out.push_back(
            {{"verdict", word(check.verdict)}, {"what", check.what}, {"remedy", check.remedy}});
    }
    return out;
}

}  // namespace cli
