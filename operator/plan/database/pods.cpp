#include "plan/database/pods.h"

#include <algorithm>
#include <iterator>

#include "base/version.h"
#include "plan/common/annotations.h"
#include "plan/common/exporter.h"
#include "plan/common/lost_status.h"
#include "plan/common/memory_limit.h"
#include "plan/common/names.h"
#include "plan/common/region.h"
#include "plan/database/bundle.h"
#include "plan/database/for_backups.h"
#include "plan/database/patroni.h"
#include "plan/database/settings.h"
#include "plan/pod/pod_template.h"
#include "plan/pod/user_ids.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr const char* kPatroniConfigAnnotation = "scalableapp.dev/patroni.yml";
constexpr const char* kPasswdAnnotation = "scalableapp.dev/passwd";
// On the StatefulSet, because a patch may replace the affinity of the template.
constexpr const char* kZonesAnnotation = "scalableapp.dev/zones";
const std::vector<std::string> kLeave{"/patroni/bin/python3", "-I", "/patroni/lib/leave.py"};

Json variable(const char* name, const std::string& value) {
    return {{"name", name}, {"value", value}};
}

Json fromField(const char* name, const char* field) {
    return {{"name", name}, {"valueFrom", {{"fieldRef", {{"fieldPath", field}}}}}};
}

Json fromSecret(const char* name, const std::string& secret, const char* key) {
    return {{"name", name}, {"valueFrom", {{"secretKeyRef", {{"name", secret}, {"key", key}}}}}};
}

Json environment(const ScalableApp& app) {
    std::string secret = databaseSecretName(app);
    std::string address = "$(PATRONI_KUBERNETES_POD_IP):";
    return Json::array(
        {fromField("PATRONI_NAME", "metadata.name"),
         fromField("PATRONI_KUBERNETES_POD_IP", "status.podIP"),
         variable("PATRONI_POSTGRESQL_CONNECT_ADDRESS", address + std::to_string(kPostgresPort)),
         variable("PATRONI_RESTAPI_CONNECT_ADDRESS", address + std::to_string(kPatroniPort)),
         variable("PATRONI_SUPERUSER_USERNAME", "postgres"),
         fromSecret("PATRONI_SUPERUSER_PASSWORD", secret, "superuser"),
         variable("PATRONI_REPLICATION_USERNAME", "replicator"),
         fromSecret("PATRONI_REPLICATION_PASSWORD", secret, "replication"),
         variable("PATRONI_REWIND_USERNAME", "rewind"),
         fromSecret("PATRONI_REWIND_PASSWORD", secret, "rewind"),
         variable("PATRONI_RESTAPI_USERNAME", kPatroniUser),
         fromSecret("PATRONI_RESTAPI_PASSWORD", secret, "patroni"),
         // Patroni hides its own variables from what it starts.
         agentPassword(app), fromSecret("REPLICATION_PASSWORD", secret, "replication"),
         fromSecret("REWIND_PASSWORD", secret, "rewind"),
         fromSecret("APPLICATION_USERNAME", databaseBindingName(app), "username"),
         fromSecret("APPLICATION_DATABASE", databaseBindingName(app), "database"),
         fromSecret("APPLICATION_PASSWORD", databaseBindingName(app), "password")});
}

Json probe(const char* path, int64_t period, int64_t timeout, int64_t failures) {
    return {{"httpGet", {{"path", path}, {"port", "patroni"}, {"scheme", "HTTP"}}},
            {"periodSeconds", period},
            {"timeoutSeconds", timeout},
            {"failureThreshold", failures}};
}

// A Patroni that hangs loses its place after 10 s, and the write address leads to another member
// then; its PostgreSQL is ended with it a little later. Sooner would end members that only lack
// processor time, all of them at once.
Json liveness() {
    Json out = probe("/liveness", 5, 5, 5);
    out["terminationGracePeriodSeconds"] = 5;
    return out;
}

Json mount(const char* volume, const char* path, bool readOnly = false) {
    Json out{{"name", volume}, {"mountPath", path}};
    if (readOnly) {
        out["readOnly"] = true;
    }
    return out;
}

Json postgresContainer(const Cluster& db, const std::string& image) {
    auto port = [](const char* name, int64_t number) {
        return Json{{"name", name}, {"containerPort", number}, {"protocol", "TCP"}};
    };
    Json passwd = mount("settings", "/etc/passwd", true);
    passwd["subPath"] = "passwd";
    return {
        {"name", kPostgresContainer},
        {"image", image},
        {"command", Json::array({"/patroni/bin/patroni", "/etc/patroni/patroni.yml"})},
        {"env", environment(db.app)},
        {"ports", Json::array({port("postgresql", kPostgresPort), port("patroni", kPatroniPort)})},
        {"resources", memberResources(db.spec.resources)},
        {"startupProbe", probe("/liveness", 2, 5, 300)},
        {"readinessProbe", probe("/health", 2, 3, 5)},
        {"livenessProbe", liveness()},
        {"lifecycle", {{"preStop", {{"exec", {{"command", kLeave}}}}}}},
        {"securityContext", lockedContainer()},
        {"volumeMounts", Json::array({mount("data", "/data"), mount("patroni", "/patroni", true),
                                      mount("settings", "/etc/patroni", true), mount("tmp", "/tmp"),
                                      mount("run", kSocketDirectory), mount("shared", "/dev/shm"),
                                      passwd, mount("binding", "/bindings/database", true)})}};
}

Json settingsVolume() {
    return {{"name", "settings"},
            {"downwardAPI",
             {{"items", Json::array({annotationFile("patroni.yml", kPatroniConfigAnnotation),
                                     annotationFile("passwd", kPasswdAnnotation)})}}}};
}

// Unlike a variable it follows the Secret, and the agent keeps the login in line with it.
Json bindingVolume(const ScalableApp& app) {
    return {{"name", "binding"}, {"secret", {{"secretName", databaseBindingName(app)}}}};
}

Json volumes(const ScalableApp& app) {
    auto empty = [](const char* name, bool inMemory) {
        return Json{{"name", name},
                    {"emptyDir", inMemory ? Json{{"medium", "Memory"}} : Json::object()}};
    };
    // Parallel queries share memory by files there, and the 64 MiB of a container are soon full.
    return Json::array({empty("patroni", false), empty("tmp", false), empty("run", true),
                        empty("shared", true), settingsVolume(), bindingVolume(app)});
}

std::vector<SecretMount> secretMounts(const Cluster& db) {
    auto out = certificateMounts(db.app);
    for (const auto& feature : databaseFeatures()) {
        if (feature.mounts != nullptr) {
            std::ranges::move(feature.mounts(db), std::back_inserter(out));
        }
    }
    if (const auto& import = db.spec.import) {
        const auto& own = import->replicationSecretName;
        out.push_back(
            {.name = "import", .secret = own.empty() ? import->secretName : own, .optional = true});
        if (!own.empty()) {  // the copy gets the privileges and settings of this login
            out.push_back({.name = "import-login", .secret = import->secretName, .optional = true});
        }
    }
    return out;
}

std::optional<contract::Restore> restoreOf(const Cluster& db) {
    for (const auto& feature : databaseFeatures()) {
        if (feature.restore != nullptr) {
            return feature.restore(db);
        }
    }
    return std::nullopt;
}

// Read by the bundle, and ignored by Patroni.
Json ownSettings(const Cluster& db) {
    contract::Startup out{.tlsNames = {"$POD." + hostOf(db.app, db.name()), "localhost"},
                          .restore = restoreOf(db)};
    for (const auto& service : {db.writeName(), db.readName()}) {
        std::ranges::move(tlsNamesOf(db.app, service), std::back_inserter(out.tlsNames));
    }
    if (db.spec.reindexes) {
        out.reindex = true;
    }
    if (out.restore) {
        out.restore->source.ownUid = db.app.uid;  // not an input of the template
    }
    return contract::toJson(out);
}

// Volumes stay in the zones that they were made in, and so must the pods.
std::vector<std::string> zonesOf(const ScalableApp& app, const Json* present) {
    std::vector<std::string> out;
    if (present == nullptr) {
        for (const auto& zone : app.zones) {
            out.push_back(zone.name);
        }
        return out;
    }
    // A StatefulSet without the annotation, as from a backup, has its zones in the node affinity.
    auto recorded = base::parseJson(annotationOf(*present, kZonesAnnotation));
    const auto* zones =
        recorded ? &*recorded
                 : base::at(*present,
                            "/spec/template/spec/affinity/nodeAffinity/"
                            "requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/0/"
                            "matchExpressions/0/values");
    for (const auto& zone : zones == nullptr ? Json::array() : *zones) {
        if (zone.is_string()) {
            out.push_back(zone.get<std::string>());
        }
    }
    return out;
}

// Only the first primary reads `bootstrap.dcs`, and later settings are sent to the running members.
// So they must not change the template, which would report a pending restart.
std::string settingsFile(const Cluster& db, const Json* running) {
    Json file = patroniFile(db);
    file["bootstrap"]["dcs"] = firstSettings(db);
    file["scalableapp"] = ownSettings(db);
    const auto* pod = running == nullptr ? nullptr : base::at(*running, "/spec/template");
    auto before =
        base::parseJson(pod == nullptr ? "" : annotationOf(*pod, kPatroniConfigAnnotation));
    if (const auto* first = before ? base::at(*before, "/bootstrap/dcs") : nullptr) {
        file["bootstrap"]["dcs"] = *first;
        file["bootstrap"]["initdb"] = (*before)["bootstrap"]["initdb"];
    }
    return base::dumpJson(file);
}

const Json* named(const Json& pod, const char* list, const std::string& name) {
    for (const auto& item : base::arrayAt(pod, list)) {
        if (base::textAt(item, "/name") == name) {
            return &item;
        }
    }
    return nullptr;
}

// initdb and peer authentication look up the user's name, and images differ in the ID of `postgres`.
std::string passwdOf(const Json& pod, const Json& server) {
    auto id = [&](const std::string& field) {
        auto own = base::intAt(server, "/securityContext/" + field);
        return own ? own : base::intAt(pod, "/spec/securityContext/" + field);
    };
    return "root:x:0:0::/root:/bin/sh\npostgres:x:" +
           std::to_string(id("runAsUser").value_or(999)) + ":" +
           std::to_string(id("runAsGroup").value_or(0)) + "::/var/lib/postgresql:/bin/sh\n";
}

// An ID that the cluster assigns is known only in the pod, where the init container writes the file.
void usePasswdOfInstaller(Json& pod) {
    for (auto& container : pod["spec"]["containers"]) {
        if (base::viewAt(container, "/name") != kPostgresContainer ||
            base::intAt(container, "/securityContext/runAsUser")) {
            continue;
        }
        for (auto& mount : container["volumeMounts"]) {
            if (base::viewAt(mount, "/name") == "settings" && mount.contains("subPath")) {
                mount["name"] = "patroni";
            }
        }
    }
}

// Empty if Patroni can work in the patched pod.
std::string patchProblem(const Cluster& db, const Json& pod) {
    if (named(pod, "/spec/containers", kPostgresContainer) == nullptr ||
        named(pod, "/spec/initContainers", kInstallContainer) == nullptr) {
        return "must keep the container `postgres` and the init container `patroni`";
    }
    if (base::textAt(pod, "/spec/serviceAccountName") != db.name() ||
        !base::boolAt(pod, "/spec/automountServiceAccountToken").value_or(true)) {
        return "must keep the ServiceAccount and its token, which Patroni needs";
    }
    return "";
}

base::Result<Json> withUsersOverrides(const Cluster& db, const Json& plain) {
    auto pod = withOverrides(plain, db.spec.overrides, plain["metadata"]["labels"]);
    if (!pod) {
        return pod;
    }
    if (auto problem = patchProblem(db, *pod); !problem.empty()) {
        return base::fail("`overrides.podTemplatePatch` " + problem);
    }
    auto& annotations = (*pod)["metadata"]["annotations"];
    annotations[kPatroniConfigAnnotation] =
        plain["metadata"]["annotations"][kPatroniConfigAnnotation];
    annotations[kPasswdAnnotation] =
        passwdOf(*pod, *named(*pod, "/spec/containers", kPostgresContainer));
    if (hasAssignedUserId(*pod)) {
        usePasswdOfInstaller(*pod);
    }
    return pod;
}

// Before it hands over, a primary writes its checkpoint: at most a quarter of its memory, at 24 MiB/s
// on a volume with 3,000 IOPS. Deleting a namespace takes half of the longest grace period.
int64_t memberGraceSeconds(const api::Database& database) {
    const int64_t memoryMiB = resourcesMemoryMiB(memberResources(database.resources)).value_or(0);
    return std::clamp<int64_t>(90 + memoryMiB / 4 / 24, 120, 1800);
}

}  // namespace

int64_t postgresUser(const std::string& image) {
    auto name = image.substr(image.rfind('/') + 1);  // not that of a registry
    bool alpine =
        name.find("alpine") != std::string::npos || name.find("timescaledb") != std::string::npos;
    return alpine ? 70 : 999;
}

bool isRestoredBy(const Json& statefulSet) {
    const auto file = base::parseJson(
        annotationOf(statefulSet.at("spec").at("template"), kPatroniConfigAnnotation));
    return file && base::at(*file, "/scalableapp/restore") != nullptr;
}

bool hasRun(const Cluster& db, const SetView& view) {
    return view.statefulSet != nullptr &&
           (db.status()->timeline > 0 || anyPredates(view.claims, db.app) ||
            base::intAt(*view.statefulSet, "/status/readyReplicas") > 0);
}

std::string serverImage(const Json& pod) {
    const auto* server = named(pod, "/spec/containers", kPostgresContainer);
    return server == nullptr ? "" : base::textAt(*server, "/image");
}

Json memberInputs(const Cluster& db, const std::string& image, const Json* present) {
    const auto& database = db.spec;
    Json out = templateInputs(image, database.resources, database.overrides);
    // During a major upgrade the members have another image, and its last step must not wait.
    out[kImageIsDefault] = imageIsDefaultInput(
        db.app, "database", hasDefaultImage(db.app, "database") && image == database.image);
    for (const auto& mount : secretMounts(db)) {
        if (mount.optional) {  // those that the spec names
            out["secrets"][mount.name] = mount.secret;
        }
    }
    // Members of 0.8 lack this mount. They get it in their turn, with the safety fixes.
    if (present != nullptr && out.contains("secrets") &&
        named(*present, "/spec/template/spec/volumes", "secret-import-login") == nullptr) {
        out["secrets"].erase("import-login");
    }
    if (const auto restore = restoreOf(db)) {
        out["restore"] = contract::toJson(*restore);
    }
    for (const auto& annotation : database.serviceAccount.annotations) {
        out["serviceAccount"][annotation.name] = Json::array({annotation.value});
    }
    // The next two are in the hash that running members have recorded, so removing one restarts them.
    if (database.backup && database.backup->bucket &&
        database.backup->bucket->store != api::Store::S3) {
        out["store"] = api::fieldOf(database.backup->bucket->store);
    }
    if (hasShardsInTwoRegions(db.app)) {
        out["shardsInTwoRegions"] = true;
    }
    if (database.reindexes) {
        out["reindex"] = true;
    }
    addExporterInput(db.app, out);
    addDeclaredInputs(db.app, api::kDatabasePods, out);
    return out;
}

// With the resources of the pod's program it adds nothing to those of the pod, and one field is
// enough for any ResourceQuota or LimitRange.
Json installContainer(const std::string& image, const Json& resources) {
    return {{"name", kInstallContainer},
            {"image", image},
            {"args", Json::array({"/patroni-volume"})},
            {"resources", resources},
            {"securityContext", lockedContainer()},
            {"volumeMounts", Json::array({mount("patroni", "/patroni-volume")})}};
}

Json agentPassword(const ScalableApp& app) {
    return fromSecret("AGENT_PASSWORD", databaseSecretName(app), "patroni");
}

// Patroni's heartbeat needs processor time within 3 s, or the primary steps down.
Json memberResources(const api::Resources& given) {
    Json out{{"requests", given.requests}, {"limits", given.limits}};
    auto asks = [&](const char* name) {
        return given.requests.contains(name) || given.limits.contains(name);
    };
    if (!asks("cpu")) {
        out["requests"]["cpu"] = "500m";
    }
    if (!asks("memory")) {
        out["requests"]["memory"] = "512Mi";
        out["limits"]["memory"] = "1Gi";
    }
    if (out["limits"].empty()) {
        out.erase("limits");
    }
    return out;
}

void recordZones(const ScalableApp& app, const Json* present, Json& statefulSet) {
    statefulSet["metadata"]["annotations"][kZonesAnnotation] =
        base::dumpJson(zonesOf(app, present));
}

base::Result<Json> databasePod(const Cluster& db, const std::string& image,
                               const Observed& observed, const Json* present, bool ran) {
    Json labels = labelsFor(db.app, db.tier());
    labels[kPatroniLabel] = db.writeName();
    int64_t user = postgresUser(image);
    Json spec{
        {"serviceAccountName", db.name()},
        {"enableServiceLinks", false},
        {"terminationGracePeriodSeconds", memberGraceSeconds(db.spec)},
        {"securityContext",
         {{"runAsNonRoot", true},
          {"runAsUser", user},
          {"runAsGroup", user},
          {"fsGroup", user},
          // At each start PostgreSQL refuses a data folder that its group may write.
          {"fsGroupChangePolicy", "OnRootMismatch"},
          {"seccompProfile", {{"type", "RuntimeDefault"}}}}},
        {"topologySpreadConstraints",
         spreadOver({kZoneDomain, kNodeDomain}, selectorFor(db.app, db.tier()))},
        {"initContainers", Json::array({installContainer(newestBundleImage(observed),
                                                         memberResources(db.spec.resources))})},
        {"containers", Json::array({postgresContainer(db, image)})},
        {"volumes", volumes(db.app)}};
    if (auto zones = zonesOf(db.app, present); !zones.empty()) {
        spec["affinity"] = zoneAffinity(zones);
    }
    // For operator/patroni/copies/detach.py.
    if (db.app.copy) {
        spec["containers"][0]["env"].push_back(variable("SCALABLEAPP_COPY", "true"));
    }
    if (db.app.monitoring.exporters) {
        spec["containers"].push_back(exporterContainer(
            "postgres", newestBundleImage(observed), {.volume = "run", .path = kSocketDirectory}));
    }
    Json annotations{{kPatroniConfigAnnotation, settingsFile(db, ran ? present : nullptr)},
                     {kBundleAnnotation, base::version()}};
    Json pod{{"metadata", {{"labels", std::move(labels)}, {"annotations", std::move(annotations)}}},
             {"spec", std::move(spec)}};
    // Also without backups, because adding them restarts no member.
    setBackupProcesses(backupProcessesOfMembers(db), kPostgresContainer, pod);
    mountSecrets(secretMounts(db), pod);
    moveRestoreCaToInitContainer(pod);
    followServiceAccount(db.app, pod);
    adaptUserIds(db.app, pod, observeSet(databaseSet(db), observed));
    return withUsersOverrides(db, pod);
}

}  // namespace plan
