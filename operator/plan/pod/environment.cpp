#include "plan/pod/environment.h"

#include <algorithm>

#include "plan/pod/embedded.h"
#include "plan/pod/pod_template.h"

namespace plan {

using base::Json;

namespace {

// libpq has no variables for keepalives, and options in the URL would break other drivers.
void addLibpqService(Json& pod) {
    constexpr const char* kName = "libpq-service";
    constexpr const char* kAnnotation = "scalableapp.dev/pg-service.conf";
    pod["metadata"]["annotations"][kAnnotation] = kPodPgServiceConf;
    const auto items = Json::array({annotationFile("pg_service.conf", kAnnotation)});
    pod["spec"]["volumes"].push_back({{"name", kName}, {"downwardAPI", {{"items", items}}}});
    auto& container = pod["spec"]["containers"][0];
    container["volumeMounts"].push_back(
        {{"name", kName}, {"mountPath", "/etc/scalableapp/libpq"}, {"readOnly", true}});
    container["env"] = mergedEnvironment(
        Json::array(
            {{{"name", "PGSERVICE"}, {"value", "scalableapp"}},
             {{"name", "PGSERVICEFILE"}, {"value", "/etc/scalableapp/libpq/pg_service.conf"}}}),
        container.value("env", Json::array()));
}

}  // namespace

Json environmentOf(const std::vector<api::EnvVar>& variables) {
    auto out = Json::array();
    for (const auto& variable : variables) {
        Json item{{"name", variable.name}};
        if (variable.value) {
            item["value"] = *variable.value;
        }
        for (const auto& [field, reference] :
             {std::pair{"secretKeyRef", variable.secretKeyRef},
              std::pair{"configMapKeyRef", variable.configMapKeyRef}}) {
            if (reference) {
                item["valueFrom"] = {{field, {{"name", reference->name}, {"key", reference->key}}}};
            }
        }
        if (!variable.fieldRef.empty()) {
            item["valueFrom"] = {
                {"fieldRef", {{"apiVersion", "v1"}, {"fieldPath", variable.fieldRef}}}};
        }
        if (!variable.resourceFieldRef.empty()) {
            item["valueFrom"] = {{"resourceFieldRef", {{"resource", variable.resourceFieldRef}}}};
        }
        out.push_back(std::move(item));
    }
    return out;
}

Json environmentSourcesOf(const std::vector<api::EnvSource>& sources) {
    auto out = Json::array();
    for (const auto& source : sources) {
        Json item = Json::object();
        if (!source.prefix.empty()) {
            item["prefix"] = source.prefix;
        }
        bool secret = !source.secret.empty();
        item[secret ? "secretRef" : "configMapRef"] = {
            {"name", secret ? source.secret : source.configMap}};
        out.push_back(std::move(item));
    }
    return out;
}

Json mergedEnvironment(Json shared, const Json& own) {
    for (const auto& variable : own) {
        auto same = std::find_if(shared.begin(), shared.end(), [&](const Json& one) {
            return one.at("name") == variable.at("name");
        });
        // Kubernetes expands $(NAME) only from earlier variables: a plain value takes the place of
        // the one it overrides, and a value with references stays behind what it refers to.
        if (same == shared.end()) {
            shared.push_back(variable);
        } else if (base::textAt(variable, "/value").find("$(") == std::string::npos) {
            *same = variable;
        } else {
            shared.erase(same);
            shared.push_back(variable);
        }
    }
    return shared;
}

void addSharedSettings(const api::ScalableApp& app, Json& podTemplate) {
    auto& container = podTemplate["spec"]["containers"][0];
    if (!app.env.empty()) {
        container["env"] =
            mergedEnvironment(environmentOf(app.env), container.value("env", Json::array()));
    }
    if (!app.envFrom.empty()) {
        container["envFrom"] = environmentSourcesOf(app.envFrom);
    }
    if (app.libpqTimeouts) {
        addLibpqService(podTemplate);
    }
    setUser(app, podTemplate);
}

void setUser(const api::ScalableApp& app, Json& podTemplate) {
    if (app.runAsUser) {
        podTemplate["spec"]["securityContext"]["runAsUser"] = *app.runAsUser;
    }
    if (app.fsGroup) {
        // By default each new pod would first walk through all files of a shared volume.
        podTemplate["spec"]["securityContext"].update(
            {{"fsGroup", *app.fsGroup}, {"fsGroupChangePolicy", "OnRootMismatch"}});
    }
    if (app.allowRoot) {
        podTemplate["spec"]["securityContext"]["runAsNonRoot"] = false;
        podTemplate["spec"]["containers"][0]["securityContext"] = {
            {"allowPrivilegeEscalation", true}};
    }
}

}  // namespace plan
