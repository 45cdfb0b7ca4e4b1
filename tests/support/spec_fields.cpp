#include "support/spec_fields.h"

#include <algorithm>
#include <fstream>
#include <functional>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <stdexcept>

#include "cli/common/yaml.h"

namespace test {
namespace {

using base::Json;

// It counts once a ConfigMap has changed.
constexpr const char* kRestart = "web.restartOnConfigChange";
// Without a load balancer, it counts only in a release.
constexpr const char* kRollout = "web.rollout";

// Puts an object into its place in a whole spec.
using Wrap = std::function<Json(Json)>;

// What several clauses say in the same words is written down once, for the web tier.
std::string wordsOf(std::string path) {
    static const std::regex kContainers(R"(^(web|workers\[\])\.(sidecars|initContainers))");
    static const std::regex kShared(
        R"(^(.*\.)?(env|envFrom|volumes|overrides|resources)(?=$|\.|\[))");
    path = std::regex_replace(path, kContainers, "web.initContainers");
    return std::regex_replace(path, kShared, "web.$2");
}

Json settingOf(const char* name, const char* value) {
    return Json::array({{{"name", name}, {"value", value}}});
}

Json regionOf(const std::string& name) {
    return {{"name", name}, {"database", name + ":5432"}, {"web", "http://" + name}};
}

Json regionsWith(const std::string& peer) {
    return Json::array({regionOf(peer), regionOf("a")});
}

// Good values where those made from type and bounds break a rule of the schema.
const std::map<std::string, std::array<Json, 2>>& samples() {
    static const Json kBackup{{"name", "backup"}, {"host", "backup.example"}};
    static const Json kProvider{{"name", "a"}, {"type", "CloudFront"}, {"domain", "a.example"}};
    static const std::map<std::string, std::array<Json, 2>> kSamples{
        {"cdn.paths",
         {Json::array({{{"match", "/a"}, {"ttlSeconds", 1}}}),
          Json::array({{{"match", "/b"}, {"ttlSeconds", 1}}})}},
        {"cdn.paths[].match", {"/a", "/b/*"}},
        {"cdn.paths[].ttlSeconds", {1, 2}},  // with 0 nothing is kept, and nothing else counts
        {"cdn.paths[].negativeTTLSeconds", {10, 20}},
        {"resilience.rateLimits[].path", {"/a", "/b"}},
        {"cdn.origins", {Json::array({{{"name", "web"}}}), Json::array({kBackup})}},
        {"cdn.origins[].name", {"a", "b"}},
        {"cdn.origins[].host", {"a.example", "b.example"}},
        {"cdn.origins[].port", {443, 8443}},
        {"cdn.providers",
         {Json::array({kProvider}), Json::array({{{"name", "b"}, {"type", "Fastly"}}})}},
        {"cdn.providers[].weight", {100, 50}},
        {"database.parameters",
         {Json::array({{{"name", "jit"}, {"value", "on"}}}),
          Json::array({{{"name", "jit"}, {"value", "off"}}})}},
        {"database.backup.schedule", {"0 3 * * *", "@daily"}},
        {"database.backup.rehearsal.schedule", {"0 5 * * SUN", "@daily"}},
        {"database.backup.rehearsal.query",
         {"SELECT pg_size_pretty(pg_database_size(current_database()))", "SELECT 1"}},
        {"database.backup.s3.region", {"us-east-1", "b"}},
        {"monitoring.availabilityTarget", {"99.9", "99.99"}},
        {"database.locale", {"C.UTF-8", "de-DE"}},
        {"database.restore.from", {Json{{"application", "a"}}, Json{{"application", "b"}}}},
        {"database.restore.from.s3.region", {"us-east-1", "b"}},
        {"database.restore.targetTime", {"2027-01-31T09:30:00Z", "2027-01-31T09:31:00+01:00"}},
        {"database.storage.maxSizeGiB", {20, 30}},
        {"cache.parameters", {settingOf("hz", "10"), settingOf("hz", "20")}},
        {"cache.parameters[].name", {"hz", "timeout"}},
        {"cache.parameters[].value", {"10", "20"}},
        {"cache.storage.sizeGiB", {10, 20}},
        {"queue.parameters", {settingOf("heartbeat", "10"), settingOf("heartbeat", "20")}},
        {"queue.parameters[].name", {"heartbeat", "channel_max"}},
        {"queue.parameters[].value", {"10", "20"}},
        {"geo.dns", {"DNSEndpoint", "None"}},
        {"geo.regions", {regionsWith("b"), regionsWith("c")}},
        {"geo.regions[].name", {"b", "c"}},
        {"geo.regions[].database", {"b:5432", "c:5432"}},
        {"geo.regions[].clusters", {Json::array({"b:5433"}), Json::array({"c:5433"})}},
        {"geo.regions[].web", {"http://b", "https://c"}},
        {"geo.service.sourceRanges", {Json::array({"10.0.0.0/8"}), Json::array({"10.0.0.0/9"})}},
        {"cdn.providers[].domain", {"a.example", "b.example"}},
        {"loadBalancer.healthPath", {"/a", "/b"}},
        {"loadBalancer.algorithm", {"RoundRobin", "LeastConnections"}},
        {"resilience.bulkhead.maxConcurrentRequests", {10, 20}},
        {"resilience.bulkhead.maxPendingRequests", {100, 200}},
        {"queue.queues",
         {Json::array({{{"name", "a"}}}), Json::array({{{"name", "a"}}, {{"name", "b"}}})}},
        {"queue.replicas", {3, 1}},
        {"web.autoscaling.maxReplicas", {5, 6}},
        {"web.autoscaling.schedules[].start", {"0 8 * * *", "@daily"}},
        {"web.autoscaling.schedules[].minReplicas", {3, 4}},
        {"web.autoscaling.schedules[].timeZone", {"UTC", "Europe/Berlin"}},
        {"web.autoscaling.targetConcurrentRequests", {5, 6}},
        {"bucket.publicPrefixes", {Json::array({"a/"}), Json::array({"b/"})}},
        {"bucket.path", {"/uploads", "/files"}},
        {"copy.expiresAt", {"2099-01-01T00:00:00Z", "2099-01-02T00:00:00Z"}},
        {"web.env",
         {Json::array({{{"name", "A"}, {"value", "v"}}}),
          Json::array({{{"name", "B"}, {"value", "v"}}})}},
        {"web.env[].name", {"A", "B"}},
        {"web.env[].valueFrom.fieldRef.fieldPath", {"metadata.name", "status.podIP"}},
        {"web.envFrom",
         {Json::array({{{"secretRef", {{"name", "a"}}}}}),
          Json::array({{{"secretRef", {{"name", "b"}}}}})}},
        {"web.volumes",
         {Json::array({{{"name", "a"}, {"emptyDir", Json::object()}}}),
          Json::array({{{"name", "b"}, {"emptyDir", Json::object()}}})}},
        {"web.volumes[].mountPath", {"/a", "/b"}},
        {"web.volumes[].emptyDir.sizeLimit", {"1Gi", "2Gi"}},
        {"web.initContainers[].volumeMounts[].mountPath", {"/a", "/b"}},
        {"web.health.livenessPath", {"/a", "/b"}},
        {"jobs[].retries", {1, 2}},  // the default, 0, is not in the schema
        {"jobs[].schedule", {"0 6 * * *", "@daily"}},
        {"jobs[].timeZone", {"Europe/Berlin", "UTC"}},
        {"web.health.path", {"/healthz", "/other"}},
        {"web.image", {"shop:1", "shop:2"}},
        {"web.overrides.podTemplatePatch",
         {R"({"spec":{"priorityClassName":"low"}})", R"({"spec":{"priorityClassName":"high"}})"}},
        {"web.overrides.tolerations",
         {Json::array({{{"key", "a"}}}), Json::array({{{"key", "b"}}})}},
        {"web.resources.limits", {Json{{"cpu", "1"}}, Json{{"cpu", "2"}}}},
        {"web.resources.requests", {Json{{"cpu", "1"}}, Json{{"cpu", "2"}}}},
        {"zones", {Json::array({{{"name", "a"}}}), Json::array({{{"name", "b"}}})}},
        {"workers[].health.path", {"/a", "/b"}},
        {"workers[].health.startupSeconds", {120, 60}},
        {"workers[].http.path", {"/a", "/b"}},
        {"workers[].http.healthPath", {"/a", "/b"}},
        {"zones[].weight", {100, 0}}};
    return kSamples;
}

// What a field cannot be without, beside what the schema calls required.
const std::map<std::string, Json>& companions() {
    static const Json kQueues{{"queues", Json::array({{{"name", "a"}}, {{"name", "b"}}})}};
    static const Json kEmptyDir{{"emptyDir", Json::object()}};
    static const Json kMounted{{"emptyDir", Json::object()}, {"mountPath", "/a"}};
    static const Json kVolumes{
        {"volumes", Json::array({{{"name", "a"}, {"emptyDir", Json::object()}},
                                 {{"name", "b"}, {"emptyDir", Json::object()}}})}};
    static const Json kFollowing{{"regions", regionsWith("b")}, {"primary", {{"region", "b"}}}};
    static const Json kChecked{{"port", 9000}};
    static const std::map<std::string, Json> kCompanions{
        {"cache.storage", {{"purpose", "Session"}}},
        {"database.backup.s3", {{"encryptionSecretName", "a"}}},
        {"database.backup.gcs", {{"encryptionSecretName", "a"}}},
        {"database.backup.azure", {{"encryptionSecretName", "a"}}},
        {"database.restore.from.gcs", {{"encryptionSecretName", "a"}}},
        {"database.restore.from.azure", {{"encryptionSecretName", "a"}}},
        {"loadBalancer.drainSeconds", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.trustedProxies", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.healthPath", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.service", {{"exposure", "Ingress"}, {"host", "a"}}},
        {"database.databases", {{"sharding", {{"logicalShards", 2}, {"clusters", 2}}}}},
        {"database.sharding.placement", {{"clusters", 2}}},
        {"database.sharding.replicas", {{"clusters", 2}}},
        {"database.upgradeTo", {{"backup", Json::object()}}},
        {"database.restore.from.s3", {{"encryptionSecretName", "a"}}},
        {"database.restore.from.encryptionSecretName", {{"s3", {{"bucket", "a"}, {"path", "a"}}}}},
        {"copy", {{"database", Json::object()}}},
        {"deletionPolicy", {{"database", Json::object()}}},
        {"geo",
         {{"database", {{"tls", {{"required", true}}}}},
          {"loadBalancer", {{"algorithm", "RoundRobin"}}}}},
        {"geo.forward", kFollowing},
        {"geo.primary", kFollowing},
        {"geo.primary.discardTerm", {{"term", 2}}},
        {"geo.primary.forceTerm", {{"term", 2}}},
        {"geo.regions", {{"primary", {{"region", "a"}}}}},
        {"geo.service", kFollowing},
        {"geo.service.nodePort", {{"type", "NodePort"}}},
        {"geo.service.sourceRanges", {{"type", "LoadBalancer"}}},
        {"maintenance.page", {{"enabled", true}}},
        {"maintenance.retryAfterSeconds", {{"enabled", true}}},
        {"migration", {{"database", Json::object()}}},
        {"monitoring",
         {{"cache", {{"highlyAvailable", false}}},
          {"loadBalancer", {{"algorithm", "RoundRobin"}}}}},
        {"workers", {{"queue", kQueues}, {"cache", Json::object()}}},
        {"workers[].scaling", {{"queue", "a"}}},
        {"workers[].health.path", kChecked},
        {"workers[].health.periodSeconds", kChecked},
        {"workers[].health.startupSeconds", kChecked},
        {"workers[].health.timeoutSeconds", kChecked},
        {"loadBalancer.host", {{"exposure", "Ingress"}}},
        {"cdn.origins[].name", {{"host", "a.example"}}},
        {"cdn.providers[].weight", {{"domain", "a.example"}}},
        {"cdn.origins[].port", {{"host", "a.example"}}},
        {"loadBalancer.hosts", {{"exposure", "Ingress"}, {"host", "c"}}},
        {"loadBalancer.image", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.outlierDetection", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.overrides", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.replicas", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.resources", {{"algorithm", "RoundRobin"}}},
        {"loadBalancer.externalTLS", {{"exposure", "Ingress"}, {"host", "a"}}},
        {"loadBalancer.tlsSecretName", {{"exposure", "Ingress"}, {"host", "a"}}},
        {"web.env[].name", {{"value", "v"}}},
        {"web.warmUpSeconds", {{"autoscaling", {{"maxReplicas", 5}}}}},
        {"web.envFrom[].prefix", {{"secretRef", {{"name", "a"}}}}},
        {"web.initContainers", kVolumes},
        {"web.volumes[].name", kEmptyDir},
        {"web.volumes[].mountPath", kEmptyDir},
        {"web.volumes[].subPath", kMounted},
        {"web.volumes[].readOnly", kMounted},
        {"web.overrides.tolerations[].effect", {{"key", "k"}}},
        {"web.overrides.tolerations[].operator", {{"key", "k"}}},
        {"web.overrides.tolerations[].tolerationSeconds", {{"key", "k"}, {"effect", "NoExecute"}}},
        {"web.overrides.tolerations[].value", {{"key", "k"}}}};
    return kCompanions;
}

// What stands beside an item of a list, for an item to mean anything.
const std::map<std::string, Json>& neighbours() {
    static const std::map<std::string, Json> kNeighbours{
        {"zones", {{"name", "other"}}},
        {"geo.regions", regionOf("a")},
        {"cdn.providers", {{"name", "other"}, {"type", "Fastly"}, {"domain", "o.example"}}}};
    return kNeighbours;
}

// What a rule of the schema requires.
bool isRequiredByRule(const std::string& path) {
    static const std::set<std::string> kPaths{"cdn.origins[].host",
                                              "database.restore.from.application",
                                              "database.restore.from.encryptionSecretName",
                                              "database.restore.from.s3",
                                              "database.restore.from.gcs",
                                              "database.restore.from.azure",
                                              "geo.primary",
                                              "geo.regions",
                                              "geo.service.sourceRanges",
                                              "loadBalancer.host",
                                              "web.env[].value",
                                              "web.env[].valueFrom.configMapKeyRef",
                                              "web.env[].valueFrom.fieldRef",
                                              "web.env[].valueFrom.resourceFieldRef",
                                              "web.env[].valueFrom.secretKeyRef",
                                              "web.envFrom[].configMapRef",
                                              "web.envFrom[].secretRef",
                                              "web.volumes[].configMap",
                                              "web.volumes[].persistentVolumeClaim",
                                              "web.volumes[].secret",
                                              "web.overrides.tolerations[].key"};
    return kPaths.contains(wordsOf(path));
}

// Objects that say something by being there, whatever is in them.
bool isSwitch(const std::string& path) {
    static const std::set<std::string> kPaths{
        "resilience.circuitBreaker", "resilience.degradation.staticResponse", "resilience.retry"};
    return kPaths.contains(path);
}

bool isRequired(const Json& object, const std::string& name) {
    // A task needs `command` or `args`. It has no `image` of its own.
    if (name == "command" && base::at(object, "/properties/args") != nullptr &&
        base::at(object, "/properties/image") == nullptr) {
        return true;
    }
    // A cached path needs one of the two.
    if (name == "ttlSeconds" && base::at(object, "/properties/ttlFromOrigin") != nullptr) {
        return true;
    }
    const auto& required = base::arrayAt(object, "/required");
    return std::find(required.begin(), required.end(), Json(name)) != required.end();
}

Json minimal(const Json& object, const std::string& path, size_t which);

Json sample(const Json& field, const std::string& path, size_t which) {
    auto known = samples().find(wordsOf(path));
    if (known != samples().end()) {
        return known->second.at(which);
    }
    auto type = base::stringAt(field, "/type").value_or("");
    if (const auto* values = base::at(field, "/enum")) {
        return values->at(which % values->size());
    }
    if (type == "integer") {
        auto first =
            base::intAt(field, "/default").value_or(base::intAt(field, "/minimum").value_or(0));
        return first + static_cast<int64_t>(which);
    }
    if (type == "boolean") {
        bool first = base::boolAt(field, "/default").value_or(false);
        return which == 0 ? first : !first;
    }
    if (type == "array") {
        return Json::array({sample(field.at("items"), path + "[]", which)});
    }
    if (type == "object" && field.contains("properties")) {
        return minimal(field, path, which);
    }
    std::string text = which == 0 ? "a" : "b";
    return type == "object" ? Json{{"key", text}} : Json(text);
}

// The object with what is required of it.
Json minimal(const Json& object, const std::string& path, size_t which) {
    Json out = Json::object();
    for (const auto& [name, field] : object.at("properties").items()) {
        if (isRequired(object, name)) {
            out[name] = sample(field, path.empty() ? name : path + "." + name, which);
        }
    }
    return out;
}

// With one of its fields, and not as it is by default.
Json changed(const Json& object, const std::string& path) {
    auto first = object.at("properties").begin();
    return {{first.key(), sample(first.value(), path + "." + first.key(), 1)}};
}

class Walk {
  public:
    std::vector<SpecField> fields;

    void object(const Json& schema, const std::string& path, const Wrap& wrap) {
        for (const auto& [name, child] : schema.at("properties").items()) {
            std::string at = path.empty() ? name : path + "." + name;
            if (at == "database.overrides.serviceAccountName") {
                continue;  // a rule refuses it with a remedy
            }
            Json beside = minimal(schema, path, 0);
            auto extra = companions().find(at);
            extra = extra == companions().end() ? companions().find(wordsOf(at)) : extra;
            if (extra != companions().end()) {
                beside.update(extra->second);
            }
            visit(child, at, isRequired(schema, name),
                  [wrap, beside, name = name](const std::optional<Json>& value) {
                      Json whole = beside;
                      whole.erase(name);
                      if (value) {
                          whole[name] = *value;
                      }
                      if (base::boolAt(whole, "/ttlFromOrigin") == true) {
                          whole.erase("ttlSeconds");
                      }
                      return wrap(whole);
                  });
        }
    }

  private:
    using Put = std::function<Json(const std::optional<Json>&)>;

    void visit(const Json& field, const std::string& path, bool required, const Put& put) {
        auto within = [put](Json inner) { return put(inner); };
        auto inList = [put, path](Json item) {
            Json list = Json::array({std::move(item)});
            auto beside = neighbours().find(path);
            if (beside != neighbours().end()) {
                list.push_back(beside->second);
            }
            return put(list);
        };
        const auto* items = base::at(field, "/items/properties");
        if (field.contains("properties")) {
            object(field, path, within);
        } else if (items != nullptr) {
            object(field.at("items"), path + "[]", inList);
        }
        // An object that may be empty means something by its fields only.
        bool structure = field.contains("properties") && !field.contains("required");
        if (structure) {
            if (isSwitch(path)) {
                fields.push_back({.path = path,
                                  .specs = {put(Json::object()), put(changed(field, path))},
                                  .without = put(std::nullopt)});
            }
            return;
        }
        SpecField out{.path = path,
                      .specs = {put(sample(field, path, 0)), put(sample(field, path, 1))},
                      .without = std::nullopt,
                      .beginsWithDefault = field.contains("default") &&
                                           sample(field, path, 0) == field.at("default")};
        if (!required && !isRequiredByRule(path)) {
            out.without = put(std::nullopt);
        }
        fields.push_back(std::move(out));
    }
};

}  // namespace

bool isOfDataTier(const SpecField& field) {
    for (const char* clause :
         {"database", "cache", "queue", "bucket", "copy", "workers", "deletionPolicy", "geo"}) {
        if (field.path.starts_with(clause)) {
            return true;
        }
    }
    return false;
}

bool countsWithAnswersOnly(const SpecField& field) {
    for (const char* ofMoves :
         {"database.sharding.tables", "database.sharding.copiedTables",
          "database.sharding.placement", "database.sharding.paused", "database.sharding.strategy",
          "database.databases[].cluster", "migration.shards", "geo.regions[].clusters"}) {
        if (field.path.starts_with(ofMoves)) {
            return true;
        }
    }
    return field.path.starts_with("queue.queues") || field.path == "queue" ||
           // It only becomes a metric: tests/reconcile/operator_test.cpp.
           field.path == "monitoring.availabilityTarget" ||
           // They count while a release is tested: tests/plan/release.
           field.path.starts_with("web.canary.") ||
           // They count once the database has its PVC: tests/plan/copy.
           field.path == "copy.mask" || field.path == "copy.streamed" ||
           // They go to the members while a migration runs: tests/plan/database/guard_test.cpp.
           field.path.starts_with("migration.guard.") ||
           // The walk changes the other region's entry, which counts only there.
           field.path == "geo.regions[].web" || field.path == "geo.regions[].continents" ||
           field.path == kRestart || field.path == kRollout || field.path == "workers[].queue" ||
           field.path == "database.upgradeTo" || field.path == "database.storage.maxSizeGiB" ||
           field.path == "database.storage.growAtPercent" ||
           field.path.starts_with("workers[].redis") ||
           (field.path.starts_with("workers[].scaling.") &&
            field.path != "workers[].scaling.minReplicas" &&
            field.path != "workers[].scaling.mode");
}

bool isOfRunningJob(const SpecField& field) {
    return field.path.starts_with("migration");
}

bool isAboutChildren(const SpecField& field) {
    return !isOfDataTier(field) && field.path != "management" && field.path != kRestart &&
           field.path != kRollout && !isOfRunningJob(field) &&
           field.specs[0] != field.specs[1] &&               // the only value
           field.path != "loadBalancer.externalTLS" &&       // without a bucket, only in the status
           field.path != "monitoring.availabilityTarget" &&  // only a metric
           !field.path.starts_with("cdn.providers") && !field.path.starts_with("web.canary.");
}

Json specSchema(const std::string& folder) {
    std::ostringstream text;
    text << std::ifstream(folder + "/scalableapps.yaml").rdbuf();
    auto documents = cli::parseYaml(text.str());
    if (!documents) {
        throw std::runtime_error(folder + ": " + documents.error().message);
    }
    return documents->front()
        .value.at("spec")
        .at("versions")
        .at(0)
        .at("schema")
        .at("openAPIV3Schema")
        .at("properties")
        .at("spec");
}

std::vector<SpecField> specFields(const Json& schema) {
    Walk walk;
    walk.object(schema, "", [](Json spec) { return spec; });
    return std::move(walk.fields);
}

}  // namespace test
