#include "plan/pod/bindings.h"

#include <algorithm>

#include "plan/tier.h"

namespace plan {
namespace {

using base::Json;

constexpr const char* kFolder = "/bindings";

void addVariable(Json& container, Json variable) {
    auto& env = container["env"];
    bool given = std::any_of(env.begin(), env.end(), [&](const Json& one) {
        return one.at("name") == variable.at("name");
    });
    if (given) {
        return;
    }
    // Kubernetes expands $(NAME) only from variables that stand earlier in the list.
    auto reference = "$(" + base::textAt(variable, "/name") + ")";
    auto user = std::find_if(env.begin(), env.end(), [&](const Json& one) {
        return base::textAt(one, "/value").find(reference) != std::string::npos;
    });
    if (user == env.end()) {
        env.push_back(std::move(variable));
    } else {
        env.insert(user, std::move(variable));
    }
}

Json fromSecret(const std::string& name, const std::string& secret, const std::string& key) {
    return {{"name", name}, {"valueFrom", {{"secretKeyRef", {{"name", secret}, {"key", key}}}}}};
}

Json volumeOf(const std::string& name, const std::string& secret, const std::string& caSecret) {
    if (caSecret.empty()) {
        return {{"name", name}, {"secret", {{"secretName", secret}}}};
    }
    // Optional, because the Secret of a public certificate has no `ca.crt`.
    Json authority{{"name", caSecret},
                   {"items", Json::array({{{"key", "ca.crt"}, {"path", "ca.crt"}}})},
                   {"optional", true}};
    Json sources =
        Json::array({{{"secret", {{"name", secret}}}}, {{"secret", std::move(authority)}}});
    return {{"name", name}, {"projected", {{"sources", std::move(sources)}}}};
}

void add(const Binding& binding, bool direct, Json& podTemplate) {
    auto& container = podTemplate["spec"]["containers"][0];
    const auto& secret =
        direct && !binding.directSecret.empty() ? binding.directSecret : binding.secret;
    for (const auto& [name, key] : binding.environment) {
        addVariable(container, fromSecret(name, secret, key));
    }
    for (const auto& [name, key] : binding.directEnvironment) {
        addVariable(container, fromSecret(name, binding.directSecret, key));
    }
    for (const auto& [name, value] : binding.values) {
        addVariable(container, {{"name", name}, {"value", value}});
    }
    if (binding.mounted) {
        const std::string volume = "binding-" + binding.type;
        container["volumeMounts"].push_back(
            {{"name", volume}, {"mountPath", kFolder + ("/" + binding.type)}, {"readOnly", true}});
        podTemplate["spec"]["volumes"].push_back(volumeOf(volume, secret, binding.caSecret));
    }
}

bool namesSecret(const std::string& path) {
    return path.ends_with("/secretKeyRef/name") || path.ends_with("/secretRef/name") ||
           path.ends_with("/secret/name") || path.ends_with("/secret/secretName");
}

std::vector<Json::json_pointer> referencesToSecret(const Json& pod, const std::string& secret) {
    std::vector<Json::json_pointer> out;
    const Json leaves = pod.flatten();
    for (const auto& leaf : leaves.items()) {
        const auto& path = leaf.key();
        if (leaf.value() == secret && namesSecret(path)) {
            out.emplace_back(path);
        }
    }
    return out;
}

bool takesAddressFrom(const Json& pod, const std::string& secret) {
    return std::ranges::any_of(referencesToSecret(pod, secret), [&](const auto& reference) {
        const auto key = base::textAt(pod.at(reference.parent_pointer()), "/key");
        return key.empty() || key == "host" || key.ends_with("uri");
    });
}

}  // namespace

std::set<std::string> secretsOf(const Json& podTemplate) {
    std::set<std::string> out;
    const Json leaves = podTemplate.flatten();
    for (const auto& leaf : leaves.items()) {
        if (namesSecret(leaf.key())) {
            out.insert(base::textAt(leaf.value(), ""));
        }
    }
    return out;
}

void replaceSecret(Json& podTemplate, const std::string& from, const std::string& to) {
    for (const auto& reference : referencesToSecret(podTemplate, from)) {
        podTemplate[reference] = to;
    }
}

void bypassPoolers(const api::ScalableApp& app, Json& podTemplate) {
    // The spec may refer to a new pooler before the bindings do.
    auto pooled = app;
    pooled.status.pooler.edit().bound = true;
    for (const auto& tier : tiers()) {
        if (tier.bindings == nullptr || !tier.wanted(app)) {
            continue;
        }
        for (const auto& binding : tier.bindings(pooled)) {
            // A pod that has the pooler's address from elsewhere still needs the pooler's password.
            if (!binding.directSecret.empty() && takesAddressFrom(podTemplate, binding.secret)) {
                replaceSecret(podTemplate, binding.secret, binding.directSecret);
            }
        }
    }
}

void bind(const api::ScalableApp& app, Json& podTemplate, bool direct) {
    bool any = false;
    for (const auto& tier : tiers()) {
        if (tier.bindings == nullptr || !tier.wanted(app.bound())) {
            continue;
        }
        for (const auto& binding : tier.bindings(app.bound())) {
            any = true;
            add(binding, direct, podTemplate);
        }
    }
    if (any) {
        addVariable(podTemplate["spec"]["containers"][0],
                    {{"name", "SERVICE_BINDING_ROOT"}, {"value", kFolder}});
    }
}

}  // namespace plan
