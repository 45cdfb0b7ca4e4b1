// Writes the programs of a parsed spec back in the spec's form. A test walks over the schema, and
// fails for a new field of web, workers or jobs that is missing here.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "plan/pod/environment.h"
#include "plan/release/release_record.h"
#include "plan/release/shared_fields.h"

namespace plan {
namespace {

using base::Json;

Json withoutUnsetFields(const Json& fields) {
    auto out = Json::object();
    for (const auto& field : fields.items()) {
        const Json& value = field.value();
        const bool unset = value.is_string()    ? base::viewAt(value, "").empty()
                           : value.is_boolean() ? !value.get<bool>()
                                                : value.empty();
        if (!unset) {
            out[field.key()] = value;
        }
    }
    return out;
}

Json numberIfSet(const std::optional<int64_t>& number) {
    return number ? Json(*number) : Json();
}

Json referenceIfSet(const char* key, const std::string& name) {
    return withoutUnsetFields({{key, name}});
}

template <class Item>
Json listAsInSpec(const std::vector<Item>& items, Json (*write)(const Item&)) {
    auto out = Json::array();
    for (const auto& item : items) {
        out.push_back(write(item));
    }
    return out;
}

Json variablesAsInSpec(const std::vector<api::EnvVar>& variables) {
    auto out = environmentOf(variables);
    for (auto& variable : out) {
        if (base::at(variable, "/valueFrom/fieldRef") != nullptr) {
            variable["valueFrom"]["fieldRef"].erase("apiVersion");
        }
    }
    return out;
}

Json pairAsInSpec(const api::NameValue& pair) {
    return {{"name", pair.name}, {"value", pair.value}};
}

Json portAsInSpec(const api::Port& port) {
    return {{"name", port.name}, {"port", port.port}};
}

Json pullSecretAsInSpec(const std::string& name) {
    return referenceIfSet("name", name);
}

Json resourcesAsInSpec(const api::Resources& resources) {
    return withoutUnsetFields({{"requests", resources.requests}, {"limits", resources.limits}});
}

Json mountAsInSpec(const api::VolumeMount& mount) {
    return withoutUnsetFields({{"name", mount.name},
                               {"mountPath", mount.mountPath},
                               {"subPath", mount.subPath},
                               {"readOnly", mount.readOnly}});
}

Json volumeAsInSpec(const api::Volume& volume) {
    auto out = mountAsInSpec(volume.mount);
    out.update(
        withoutUnsetFields({{"configMap", referenceIfSet("name", volume.configMap)},
                            {"secret", referenceIfSet("secretName", volume.secret)},
                            {"persistentVolumeClaim", referenceIfSet("claimName", volume.claim)}}));
    if (volume.emptyDir) {
        out["emptyDir"] = withoutUnsetFields({{"medium", volume.emptyDir->inMemory ? "Memory" : ""},
                                              {"sizeLimit", volume.emptyDir->sizeLimit}});
    }
    return out;
}

Json containerAsInSpec(const api::Container& container) {
    return withoutUnsetFields(
        {{"name", container.name},
         {"image", container.image},
         {"command", container.command},
         {"args", container.args},
         {"env", variablesAsInSpec(container.env)},
         {"envFrom", environmentSourcesOf(container.envFrom)},
         {"volumeMounts", listAsInSpec(container.volumeMounts, mountAsInSpec)},
         {"resources", resourcesAsInSpec(container.resources)},
         {"runAsUser", numberIfSet(container.runAsUser)}});
}

Json tolerationAsInSpec(const api::Toleration& toleration) {
    return withoutUnsetFields({{"key", toleration.key},
                               {"operator", toleration.operator_},
                               {"value", toleration.value},
                               {"effect", toleration.effect},
                               {"tolerationSeconds", numberIfSet(toleration.tolerationSeconds)}});
}

// Without `imagePullSecrets`: credentials change independently of releases.
Json overridesAsInSpec(const api::Overrides& overrides) {
    const auto patch = base::parseJson(overrides.podTemplatePatch);
    // In an object, a later `kubectl apply` would take a null for the removal of that member.
    const bool asText = !patch || base::dumpJson(*patch).contains(":null");
    return withoutUnsetFields(
        {{"labels", listAsInSpec(overrides.labels, pairAsInSpec)},
         {"annotations", listAsInSpec(overrides.annotations, pairAsInSpec)},
         {"nodeSelector", overrides.nodeSelector},
         {"tolerations", listAsInSpec(overrides.tolerations, tolerationAsInSpec)},
         {"serviceAccountName", overrides.serviceAccountName},
         {"podTemplatePatch", asText ? Json(overrides.podTemplatePatch) : *patch}});
}

template <class Program>
Json programAsInSpec(const Program& program) {
    return {{"image", program.image},
            {"command", program.command},
            {"args", program.args},
            {"env", variablesAsInSpec(program.env)},
            {"envFrom", environmentSourcesOf(program.parts.envFrom)},
            {"volumes", listAsInSpec(program.parts.volumes, volumeAsInSpec)},
            {"initContainers", listAsInSpec(program.parts.initContainers, containerAsInSpec)},
            {"sidecars", listAsInSpec(program.parts.sidecars, containerAsInSpec)},
            {"resources", resourcesAsInSpec(program.resources)},
            {"overrides", overridesAsInSpec(program.overrides)}};
}

Json webAsInSpec(const api::Web& web) {
    auto out = programAsInSpec(web);
    out["port"] = web.port;
    out["ports"] = listAsInSpec(web.ports, portAsInSpec);
    out["drainSeconds"] = web.drainSeconds;
    out["health"] =
        withoutUnsetFields({{"path", web.health.path},
                            {"livenessPath", web.health.livenessPath},
                            {"port", numberIfSet(web.health.port)},
                            {"startupSeconds", web.health.startupSeconds},
                            {"headers", listAsInSpec(web.health.headers, pairAsInSpec)}});
    return out;
}

Json workerAsInSpec(const api::Worker& worker) {
    auto out = programAsInSpec(worker);
    out["name"] = worker.name;
    out["queue"] = worker.queue;
    out["redis"] = withoutUnsetFields({{"lists", worker.redisLists}});
    out["maxProcessingSeconds"] = worker.maxProcessingSeconds;
    out["singleton"] = worker.singleton;
    out["replicas"] = numberIfSet(worker.replicas);
    out["imagePullSecrets"] = listAsInSpec(worker.overrides.imagePullSecrets, pullSecretAsInSpec);
    if (const auto& health = worker.health; health != api::WorkerHealth()) {
        out["health"] = withoutUnsetFields({{"command", health.command},
                                            {"port", numberIfSet(health.port)},
                                            {"path", health.path},
                                            {"periodSeconds", health.periodSeconds},
                                            {"timeoutSeconds", health.timeoutSeconds},
                                            {"startupSeconds", health.startupSeconds},
                                            {"minReadySeconds", health.minReadySeconds}});
    }
    if (const auto& http = worker.http) {
        out["http"] = withoutUnsetFields({{"port", http->port},
                                          {"path", http->path},
                                          {"host", http->host},
                                          {"healthPath", http->healthPath}});
    }
    out["bindings"] = worker.withoutBindings ? "None" : "";
    if (const auto& scaling = worker.scaling; scaling != worker.defaultScaling()) {
        out["scaling"] = {{"mode", scaling.external ? "External" : "Backlog"},
                          {"minReplicas", scaling.minReplicas},
                          {"maxReplicas", scaling.maxReplicas},
                          {"messagesPerWorker", scaling.messagesPerWorker},
                          {"drainTargetSeconds", scaling.drainTargetSeconds},
                          {"cooldownSeconds", scaling.cooldownSeconds}};
    }
    return out;
}

Json jobAsInSpec(const api::Job& job) {
    const auto& overrides = job.settings.overrides;
    return {{"name", job.name},
            {"schedule", job.schedule},
            {"timeZone", job.timeZone},
            {"command", job.command},
            {"args", job.args},
            {"timeoutSeconds", job.timeoutSeconds},
            {"retries", job.retries},
            {"env", variablesAsInSpec(job.settings.env)},
            {"resources", resourcesAsInSpec(job.settings.resources)},
            {"overrides", overridesAsInSpec(overrides)},
            {"imagePullSecrets", listAsInSpec(overrides.imagePullSecrets, pullSecretAsInSpec)}};
}

Json dataTiersInSpec(const api::ScalableApp& app) {
    auto out = Json::array();
    for (const auto& [name, present] : {std::pair{"database", app.database || app.externalDatabase},
                                        {"cache", app.cache.has_value()},
                                        {"queue", app.queue.has_value()},
                                        {"bucket", app.bucket.has_value()}}) {
        if (present) {
            out.push_back(name);
        }
    }
    return out;
}

Json sharedValueAsInSpec(bool value) {
    return value ? Json(true) : Json();
}

Json sharedValueAsInSpec(const std::optional<int64_t>& number) {
    return numberIfSet(number);
}

Json sharedValueAsInSpec(const std::vector<api::EnvVar>& variables) {
    return variables.empty() ? Json() : variablesAsInSpec(variables);
}

Json sharedValueAsInSpec(const std::vector<api::EnvSource>& sources) {
    return sources.empty() ? Json() : environmentSourcesOf(sources);
}

template <auto Member>
SharedReleaseField sharedField(const char* name, InDigest inDigest = InDigest::IfSet) {
    using App = api::ScalableApp;
    return {.name = name,
            .inSpec = [](const App& app) { return sharedValueAsInSpec(app.*Member); },
            .copy = [](const App& from, App& to) { to.*Member = from.*Member; },
            .inDigest = inDigest};
}

}  // namespace

// A canary tests the image, the command and the environment (docs/releases.md), and not the user.
const std::vector<SharedReleaseField>& sharedReleaseFields() {
    using App = api::ScalableApp;
    static const std::vector<SharedReleaseField> kFields{
        sharedField<&App::env>("env", InDigest::Always),
        sharedField<&App::envFrom>("envFrom", InDigest::Always),
        sharedField<&App::runAsUser>("runAsUser", InDigest::Never),
        sharedField<&App::fsGroup>("fsGroup", InDigest::Never),
        sharedField<&App::allowRoot>("allowRoot", InDigest::Never),
        sharedField<&App::libpqTimeouts>("libpqTimeouts", InDigest::AsMark)};
    return kFields;
}

Json releaseSettings(const api::ScalableApp& app) {
    auto shared = Json::object();
    for (const auto& field : sharedReleaseFields()) {
        shared[field.name] = field.inSpec(app);
    }
    shared[release_fact::kTiers] = dataTiersInSpec(app);
    auto out = withoutUnsetFields(shared);
    const auto put = [&](const std::string& prefix, const Json& program) {
        const auto fields = withoutUnsetFields(program);
        for (const auto& field : fields.items()) {
            out[prefix + field.key()] = field.value();
        }
    };
    put("web.", webAsInSpec(app.web));
    for (const auto& worker : app.workers) {
        put("workers." + worker.name + ".", workerAsInSpec(worker));
    }
    for (const auto& job : app.jobs) {
        put("jobs." + job.name + ".", jobAsInSpec(job));
    }
    // An earlier image may lack the program that the present command names.
    if (app.migration) {
        // Recorded even if empty, because it shows that the release has a migration.
        out["migration.command"] = app.migration->command;
        put("migration.", {{"args", app.migration->args}});
    }
    return out;
}

}  // namespace plan
