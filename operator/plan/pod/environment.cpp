#include "plan/pod/environment.h"

#include <algorithm>

namespace plan {

using base::Json;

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
    setUser(app, podTemplate);
}

void setUser(const api::ScalableApp& app, Json& podTemplate) {
    if (app.runAsUser) {
        podTemplate["spec"]["securityContext"]["runAsUser"] = *app.runAsUser;
    }
}

}  // namespace plan
