#include "plan/database/pods.h"

#include "base/version.h"
#include "plan/database/names.h"
#include "plan/database/patroni.h"
#include "plan/workload/names.h"
#include "plan/workload/pod_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr const char* kSettingsAnnotation = "scalableapp.dev/patroni.yml";
constexpr const char* kInitContainer = "patroni";
const std::vector<std::string> kLeave{"/patroni/bin/python3", "-I", "/patroni/lib/leave.py"};

// The user "postgres" of the images that people choose: PostgreSQL starts as a user that the image
// knows only.
int64_t userOf(const std::string& image) {
    auto name = image.substr(image.rfind('/') + 1);  // not that of a registry
    bool alpine =
        name.find("alpine") != std::string::npos || name.find("timescaledb") != std::string::npos;
    return alpine ? 70 : 999;
}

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
    std::string secret = databaseName(app);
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
         fromSecret("REPLICATION_PASSWORD", secret, "replication"),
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

Json postgresContainer(const ScalableApp& app) {
    auto port = [](const char* name, int64_t number) {
        return Json{{"name", name}, {"containerPort", number}, {"protocol", "TCP"}};
    };
    return {
        {"name", "postgres"},
        {"image", app.database->image},
        {"command", Json::array({"/patroni/bin/patroni", "/etc/patroni/patroni.yml"})},
        {"env", environment(app)},
        {"ports", Json::array({port("postgresql", kPostgresPort), port("patroni", kPatroniPort)})},
        {"resources", memberResources(app.database->resources)},
        {"startupProbe", probe("/liveness", 2, 5, 300)},
        {"readinessProbe", probe("/health", 2, 3, 5)},
        {"livenessProbe", liveness()},
        {"lifecycle", {{"preStop", {{"exec", {{"command", kLeave}}}}}}},
        {"securityContext", lockedContainer()},
        {"volumeMounts",
         Json::array({mount("data", "/data"), mount("patroni", "/patroni", true),
                      mount("settings", "/etc/patroni", true), mount("tmp", "/tmp"),
                      mount("run", "/var/run/postgresql"), mount("shared", "/dev/shm")})}};
}

Json settingsVolume() {
    return {{"name", "settings"},
            {"downwardAPI",
             {{"items", Json::array({annotationFile("patroni.yml", kSettingsAnnotation)})}}}};
}

Json volumes() {
    auto empty = [](const char* name, bool inMemory) {
        return Json{{"name", name},
                    {"emptyDir", inMemory ? Json{{"medium", "Memory"}} : Json::object()}};
    };
    // Parallel queries share memory by files there, and the 64 MiB of a container are soon full.
    return Json::array({empty("patroni", false), empty("tmp", false), empty("run", true),
                        empty("shared", true), settingsVolume()});
}

Json bringPatroni(const std::string& image) {
    return {{"name", kInitContainer},
            {"image", image},
            {"args", Json::array({"/patroni-volume"})},
            {"resources", {{"requests", {{"cpu", "10m"}, {"memory", "32Mi"}}}}},
            {"securityContext", lockedContainer()},
            {"volumeMounts", Json::array({mount("patroni", "/patroni-volume")})}};
}

std::vector<std::string> zonesOf(const ScalableApp& app) {
    std::vector<std::string> out;
    for (const auto& zone : app.zones) {
        out.push_back(zone.name);
    }
    return out;
}

}  // namespace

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

PatroniPart newestPatroni(const ScalableApp& app, const Observed& observed) {
    const auto& image = observed.around.patroniImage;
    return {.image = image.empty() ? "scalableapp-patroni:" + base::version() : image,
            .settings = base::dumpJson(patroniFile(app))};
}

PatroniPart patroniIn(const Json& statefulSet) {
    PatroniPart out;
    for (const auto& container : base::arrayAt(statefulSet, "/spec/template/spec/initContainers")) {
        if (base::textAt(container, "/name") == kInitContainer) {
            out.image = base::textAt(container, "/image");
        }
    }
    if (const auto* notes = base::at(statefulSet, "/spec/template/metadata/annotations")) {
        out.settings = notes->value(kSettingsAnnotation, "");
    }
    return out;
}

Json databasePod(const ScalableApp& app, const PatroniPart& patroni) {
    Json labels = labelsFor(app, kDatabaseTier);
    labels[kPatroniLabel] = databaseWriteName(app);
    int64_t user = userOf(app.database->image);
    Json spec{{"serviceAccountName", databaseName(app)},
              {"enableServiceLinks", false},
              {"terminationGracePeriodSeconds", 60},
              {"securityContext",
               {{"runAsNonRoot", true},
                {"runAsUser", user},
                {"runAsGroup", user},
                {"fsGroup", user},
                // At each start PostgreSQL refuses a data folder that its group may write.
                {"fsGroupChangePolicy", "OnRootMismatch"},
                {"seccompProfile", {{"type", "RuntimeDefault"}}}}},
              {"topologySpreadConstraints",
               spreadOver({kZoneDomain, kNodeDomain}, selectorFor(app, kDatabaseTier))},
              {"initContainers", Json::array({bringPatroni(patroni.image)})},
              {"containers", Json::array({postgresContainer(app)})},
              {"volumes", volumes()}};
    if (!app.zones.empty()) {
        spec["affinity"] = zoneAffinity(zonesOf(app));
    }
    return {{"metadata",
             {{"labels", std::move(labels)},
              {"annotations", {{kSettingsAnnotation, patroni.settings}}}}},
            {"spec", std::move(spec)}};
}

}  // namespace plan
