#include "plan/database/objects.h"

#include <algorithm>
#include <string>

#include "api/labels.h"
#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/copy_gate.h"
#include "plan/common/filled.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/rollout.h"
#include "plan/database/bundle.h"
#include "plan/database/sets.h"
#include "plan/root_cause.h"
#include "plan/stateful/secrets.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr const char* kRbac = "rbac.authorization.k8s.io";
// Not what may be asked for, but what there can be: a Role that changes with the count would have to
// be changed before the pods come.
constexpr int64_t kMostMembers = 5;

// What Patroni writes down: who leads (the Endpoints of the Service itself), which settings hold,
// which standby has every write, and a switchover that was asked for.
std::vector<std::string> dcsEndpoints(const Cluster& db) {
    auto scope = db.writeName();
    return {scope, scope + "-config", scope + "-sync", scope + "-failover"};
}

Json rule(const char* resource, const std::vector<std::string>& verbs,
          const std::vector<std::string>& names = {}) {
    Json out{{"apiGroups", Json::array({""})}, {"resources", {resource}}, {"verbs", verbs}};
    if (!names.empty()) {
        out["resourceNames"] = names;
    }
    return out;
}

Json roleOf(const Cluster& db) {
    std::vector<std::string> pods;
    for (int64_t i = 0; i < kMostMembers; ++i) {
        pods.push_back(db.name() + "-" + std::to_string(i));
    }
    Json out = childOf(db.app, std::string(kRbac) + "/v1", "Role", db.name(), db.tier());
    // What is made, listed or watched cannot be narrowed by name.
    out["rules"] = Json::array({rule("endpoints", {"create", "list", "watch"}),
                                rule("endpoints", {"get", "patch"}, dcsEndpoints(db)),
                                rule("pods", {"list", "watch"}), rule("pods", {"patch"}, pods)});
    if (db.app.platform.openShift) {  // it requires this of Endpoints with a pod's address
        out["rules"].push_back(rule("endpoints/restricted", {"create"}));
    }
    return out;
}

Json bindingOf(const Cluster& db) {
    auto name = db.name();
    Json out = childOf(db.app, std::string(kRbac) + "/v1", "RoleBinding", name, db.tier());
    out["roleRef"] = {{"apiGroup", kRbac}, {"kind", "Role"}, {"name", name}};
    out["subjects"] = Json::array(
        {{{"kind", "ServiceAccount"}, {"name", name}, {"namespace", db.app.namespace_}}});
    return out;
}

Json serviceOf(const Cluster& db, const std::string& name, Json spec) {
    Json out = childOf(db.app, "v1", "Service", name, db.tier());
    if (spec.value("clusterIP", "") != "None" || spec.contains("selector")) {
        spec["ports"] = Json::array({{{"name", "postgresql"},
                                      {"port", kPostgresPort},
                                      {"targetPort", kPostgresPort},
                                      {"protocol", "TCP"}}});
    }
    out["spec"] = std::move(spec);
    return out;
}

// Kubernetes removes Endpoints whose Service goes. Without these two notes nobody would know after a
// return which of the volumes has every write: the volumes own them too, so that they stay together.
Json rememberingService(const Cluster& db, const std::string& name,
                        const std::vector<const Json*>& claims) {
    Json out = serviceOf(db, name, {{"clusterIP", "None"}});
    for (const auto* claim : claims) {
        out["metadata"]["ownerReferences"].push_back(
            {{"apiVersion", "v1"},
             {"kind", "PersistentVolumeClaim"},
             {"name", base::textAt(*claim, "/metadata/name")},
             {"uid", base::textAt(*claim, "/metadata/uid")}});
    }
    return out;
}

// Without a selector: Patroni says whom it leads to. The other region uses it too, because a Service
// that selects by label could lead to a former primary.
Json writeService(const Cluster& db) {
    Json out = serviceOf(db, db.writeName(), Json::object());
    if (!db.app.geo || api::peerOf(db.app.geo) == nullptr) {
        return out;
    }
    const auto& exposed = db.app.geo->service;
    out["spec"]["type"] = exposed.type;
    if (!exposed.sourceRanges.empty()) {
        out["spec"]["loadBalancerSourceRanges"] = exposed.sourceRanges;
    }
    if (exposed.nodePort) {
        out["spec"]["ports"][0]["nodePort"] = *exposed.nodePort + db.number;
    }
    for (const auto& annotation : exposed.annotations) {
        auto value = annotation.value;
        fillIn(value, "{cluster}", std::to_string(db.number));
        out["metadata"]["annotations"][annotation.name] = value;
    }
    return out;
}

// The only standby is about to be replaced, promoted or removed. The Service would have no pod until
// the operator has seen that.
bool losesOnlyStandby(const Cluster& db, const Observed& observed) {
    const auto view = observeSet(databaseSet(db), observed);
    return countAt(view.statefulSet, "/spec/replicas") <= 2 &&
           (db.spec.replicas == 0 || !outdatedMembers(view).empty());
}

// Standbys, as long as one is ready: reading goes on at the primary otherwise.
Json readSelector(const Cluster& db, const Observed& observed) {
    Json out = distinctSelector(selectorFor(db.app, db.tier()), SelectorMark::Component);
    auto pods = childrenOf(observed, db.tier());
    bool standbys = std::any_of(pods.begin(), pods.end(), [](const Json* pod) {
        return base::textAt(*pod, "/kind") == "Pod" && api::isReadyPod(*pod) &&
               (*pod)["metadata"]["labels"].value(api::kRoleLabel, "") == "replica";
    });
    // A standby that is left alone is about to be promoted.
    const bool isAlone = readyPodsOf(pods).size() == 1;
    if (standbys && !isAlone && !losesOnlyStandby(db, observed)) {
        out[api::kRoleLabel] = "replica";
    }
    return out;
}

}  // namespace

std::vector<Json> databaseAccess(const Cluster& db) {
    Json account = childOf(db.app, "v1", "ServiceAccount", db.name(), db.tier());
    for (const auto& annotation : db.spec.serviceAccount.annotations) {
        account["metadata"]["annotations"][annotation.name] = annotation.value;
    }
    for (const auto& label : db.spec.serviceAccount.labels) {
        account["metadata"]["labels"][label.name] = label.value;
    }
    return {std::move(account), roleOf(db), bindingOf(db)};
}

std::vector<Json> databaseServices(const Cluster& db, const Observed& observed) {
    auto claims = volumesOf(observed, db.tier());
    auto scope = db.writeName();
    return {serviceOf(db, db.name(),
                      {{"clusterIP", "None"},
                       {"publishNotReadyAddresses", true},
                       {"selector", selectorFor(db.app, db.tier())}}),
            writeService(db),
            serviceOf(db, db.readName(), {{"selector", readSelector(db, observed)}}),
            serviceOf(db, scope + "-failover", {{"clusterIP", "None"}}),
            rememberingService(db, scope + "-config", claims),
            rememberingService(db, scope + "-sync", claims)};
}

bool remembersData(const ScalableApp& app, int64_t cluster, const Json& child) {
    auto scope = databaseWriteName(app, cluster);
    auto name = base::textAt(child, "/metadata/name");
    return base::textAt(child, "/kind") == "Service" &&
           (name == scope + "-config" || name == scope + "-sync");
}

std::vector<SecretIntent> databaseSecrets(const ScalableApp& app) {
    auto binding = loginSecret(app, {.secret = databaseBindingName(app),
                                     .tier = kDatabaseTier,
                                     .host = hostOf(app, databaseWriteName(app)),
                                     .readHost = hostOf(app, databaseReadName(app))});
    auto own = secretOf(app, databaseSecretName(app), kDatabaseTier,
                        {{"superuser", "${password:superuser}"},
                         {"replication", "${password:replication}"},
                         {"rewind", "${password:rewind}"},
                         {"patroni", "${password:patroni}"}});
    return {std::move(binding), std::move(own)};
}

SecretIntent databaseAuthority(const ScalableApp& app) {
    auto out = secretOf(app, databaseCaName(app), kDatabaseTier, {});
    out.authority = databaseCaName(app);
    return out;
}

Json databasePolicy(const Cluster& db, const Observed& observed) {
    AllowedPorts ports{
        .application = {kPostgresPort}, .operator_ = {kPatroniPort}, .metrics = {kPatroniPort}};
    if (db.spec.backup) {
        ports.further.push_back({.ports = {kPatroniPort, kPgBackRestPort},
                                 .from = podsWith(selectorFor(db.app, backupTierOf(db)))});
    }
    if (api::peerOf(db.app.geo) != nullptr) {
        // From anywhere, because a node replaces the other region's address with its own.
        ports.further.push_back({.ports = {kPostgresPort}});
        ports.further.push_back(
            {.ports = {kPatroniPort}, .from = podsWith(selectorFor(db.app, kBalancerTier))});
    }
    Json out = closedTo(db.app, db.name(), db.tier(), ports, observed.environment);
    // The operator starts no other pod yet, but `kubectl scalableapp run` could.
    if (gateOf(db.app, observed) == CopyGate::Closed) {
        for (auto& rule : out["spec"]["ingress"]) {
            if (rule.value("from", Json()) == podsWith({{api::kAppLabel, db.app.name}})) {
                rule["from"] = podsWith(selectorFor(db.app, kCopyTier));
            }
        }
    }
    return out;
}

}  // namespace plan
