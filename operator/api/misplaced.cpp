#include "api/misplaced.h"

#include <map>
#include <set>

namespace api {
namespace {

// Of the pods of a tier.
std::string inOverrides(const std::string& tier, const std::string& field) {
    static const std::set<std::string> kFields{
        "labels",           "annotations",     "nodeSelector", "tolerations", "serviceAccountName",
        "imagePullSecrets", "podTemplatePatch"};
    static const std::set<std::string> kPatched{
        "affinity",        "securityContext", "priorityClassName",
        "lifecycle",       "hostAliases",     "topologySpreadConstraints",
        "imagePullPolicy", "dnsConfig",       "terminationGracePeriodSeconds"};
    std::string overrides = tier + ".overrides.";
    if (kFields.contains(field)) {
        return "it is `" + overrides + field + "`";
    }
    return kPatched.contains(field)
               ? "there is no field for it: put it into `" + overrides + "podTemplatePatch`"
               : "";
}

const std::map<std::string, std::string>& others() {
    static const std::map<std::string, std::string> kOthers{
        {"spec.web.autoscaling.min", "it is `minReplicas`"},
        {"spec.web.autoscaling.max", "it is `maxReplicas`"},
        {"spec.web.readinessProbe", "it is `web.health.path`"},
        {"spec.web.livenessProbe", "it is `web.health.livenessPath`"},
        {"spec.web.startupProbe", "it is `web.health.startupSeconds`"},
        {"spec.web.volumeMounts", "each of `web.volumes` has its `mountPath`"},
        {"spec.web.strategy", "it is `web.rollout`"},
        {"spec.web.containers", "further ones are `web.sidecars`"},
        {"spec.web.runAsUser", "it is `spec.runAsUser`, for every process"},
        {"spec.web.fsGroup", "it is `spec.fsGroup`, for every process"},
        {"spec.web.allowRoot", "it is `spec.allowRoot`, for every process"},
        {"spec.web.health.httpHeaders", "it is `headers`"},
        {"spec.web.host", "it is `loadBalancer.host`"},
        {"spec.web.singleton", "web pods always roll out beside the old ones"},
        {"spec.workers[].port", "it is `http.port`"},
        {"spec.workers[].ports", "it is `http.port`"},
        {"spec.workers[].path", "it is `http.path`"},
        {"spec.workers[].host", "it is `http.host`"},
        {"spec.workers[].runAsUser",
         "it is `spec.runAsUser`, or for one worker part of its `overrides.podTemplatePatch`"},
        {"spec.loadBalancer.forwardedFor",
         "remove it: `exposure` and `trustedProxies` now decide the forwarded headers. Behind your "
         "own Ingress, set `trustedProxies: 1`"},
        {"spec.bucket.public", "it is `publicPrefixes`"},
        {"spec.web.ingress", "it is `loadBalancer`: `{exposure: Ingress, host: shop.example}`"},
        {"spec.ingress", "it is `loadBalancer`: `{exposure: Ingress, host: shop.example}`"},
        {"spec.gateway", "it is `loadBalancer`: `{exposure: Gateway, host: shop.example}`"},
        {"spec.service", "it is `loadBalancer.exposure`"},
        {"spec.cronJobs", "it is `jobs`"},
        {"spec.postgresql", "it is `database`"},
        {"spec.postgres", "it is `database`"},
        {"spec.db", "it is `database`"},
        {"spec.pgbouncer", "it is `database.pooler`"},
        {"spec.pooler", "it is `database.pooler`"},
        {"spec.database.pooler.statementProtection", "remove it: the protection is always on"},
        {"spec.backup", "it is `database.backup`"},
        {"spec.s3", "it is `bucket`"},
        {"spec.valkey", "it is `cache`"},
        {"spec.redis", "it is `cache`"},
        {"spec.rabbitmq", "it is `queue`"}};
    return kOthers;
}

}  // namespace

std::string whereItBelongs(const std::string& path) {
    auto known = others().find(path);
    if (known != others().end()) {
        return known->second;
    }
    static const std::set<std::string> kOfWeb{"image",     "replicas",   "port",  "command",
                                              "args",      "volumes",    "ports", "health",
                                              "resources", "autoscaling"};
    for (const std::string list : {"workers", "jobs"}) {
        size_t end = path.find("].");
        if (path.starts_with("spec." + list + "[") && end != std::string::npos) {
            const auto field = path.substr(end + 2);
            const auto ofItem = others().find("spec." + list + "[]." + field);
            return ofItem != others().end() ? ofItem->second : inOverrides(list + "[]", field);
        }
    }
    for (const std::string tier :
         {"web", "loadBalancer", "cdn", "database", "cache", "queue", "bucket", "migration"}) {
        std::string prefix = "spec." + tier + ".";
        if (path.starts_with(prefix)) {
            return inOverrides(tier, path.substr(prefix.size()));
        }
    }
    std::string field = path.starts_with("spec.") ? path.substr(5) : "";
    return kOfWeb.contains(field) ? "it is `web." + field + "`" : inOverrides("web", field);
}

std::string listForMap(const std::string& field, const base::Json& map) {
    static const std::set<std::string> kPairs{"labels", "annotations", "env", "parameters",
                                              "headers"};
    if (!map.is_object() || map.empty() || !kPairs.contains(field)) {
        return "";
    }
    return "must be a list: [{name: " + map.items().begin().key() + ", value: ...}]";
}

}  // namespace api
