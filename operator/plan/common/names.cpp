#include "plan/common/names.h"

#include "api/labels.h"

namespace plan {

std::string tierIn(const std::string& tier) {
    return tier.substr(0, tier.find('/'));
}

std::string setIn(const std::string& tier) {
    const auto slash = tier.find('/');
    return slash == std::string::npos ? "" : tier.substr(slash + 1);
}

base::Json labelsFor(const api::ScalableApp& app, const std::string& tier) {
    base::Json out{{"app.kubernetes.io/name", app.name},
                   {"app.kubernetes.io/instance", app.name},
                   {"app.kubernetes.io/component", tierIn(tier)},
                   {"app.kubernetes.io/part-of", app.name},
                   {"app.kubernetes.io/managed-by", "scalableapp-operator"}};
    out.update(selectorFor(app, tier));
    return out;
}

base::Json selectorFor(const api::ScalableApp& app, const std::string& tier) {
    base::Json out{{api::kAppLabel, app.name}, {api::kTierLabel, tierIn(tier)}};
    if (auto set = setIn(tier); !set.empty()) {
        out[api::kSetLabel] = std::move(set);
    }
    return out;
}

base::Json distinctSelector(base::Json selector, SelectorMark mark) {
    const std::string app = selector.at(api::kAppLabel);
    const std::string tier = selector.at(api::kTierLabel);
    switch (mark) {
        case SelectorMark::Component:
            selector["app.kubernetes.io/component"] = tier;
            break;
        case SelectorMark::Instance:
            selector["app.kubernetes.io/instance"] = app;
            break;
        case SelectorMark::PartOf:
            selector["app.kubernetes.io/part-of"] = app;
            break;
    }
    return selector;
}

base::Json childOf(const api::ScalableApp& app, const std::string& apiVersion,
                   const std::string& kind, const std::string& name, const std::string& tier) {
    base::Json metadata{
        {"name", name}, {"namespace", app.namespace_}, {"labels", labelsFor(app, tier)}};
    // A manifest that was never in a cluster has no UID, and nothing can be owned by it yet.
    if (!app.uid.empty()) {
        metadata["ownerReferences"] = base::Json::array({{{"apiVersion", api::kApiVersion},
                                                          {"kind", api::kKind},
                                                          {"name", app.name},
                                                          {"uid", app.uid},
                                                          {"controller", true},
                                                          {"blockOwnerDeletion", true}}});
    }
    return {{"apiVersion", apiVersion}, {"kind", kind}, {"metadata", metadata}};
}

std::string qualifiedHostOf(const api::ScalableApp& app, const std::string& service) {
    return service + "." + app.namespace_ + ".svc." + app.platform.domain;
}

}  // namespace plan
