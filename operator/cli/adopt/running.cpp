#include "cli/adopt/running.h"

#include <algorithm>

#include "api/object.h"
#include "base/label_selector.h"

namespace cli::adopt {
namespace {

using base::Json;

template <class Test>
std::vector<const Json*> those(const std::vector<Json>& objects, Test test) {
    std::vector<const Json*> out;
    for (const auto& object : objects) {
        if (test(object)) {
            out.push_back(&object);
        }
    }
    return out;
}

const Json& podLabels(const Running& running) {
    return mapAt(running.deployment, "/spec/template/metadata/labels");
}

bool leadsTo(const Json& ingress, const std::string& service) {
    auto named = [&](const Json& backend) {
        return base::textAt(backend, "/service/name") == service;
    };
    const auto* fallback = base::at(ingress, "/spec/defaultBackend");
    if (fallback != nullptr && named(*fallback)) {
        return true;
    }
    for (const auto& rule : base::arrayAt(ingress, "/spec/rules")) {
        const auto& paths = base::arrayAt(rule, "/http/paths");
        if (std::any_of(paths.begin(), paths.end(),
                        [&](const Json& path) { return named(path.at("backend")); })) {
            return true;
        }
    }
    return false;
}

// The one that clients know best: of the Deployment's name, else one that an Ingress leads to.
const Json* mainServiceOf(const Running& running) {
    auto all = servicesOf(running);
    auto named = std::find_if(all.begin(), all.end(), [&](const Json* service) {
        return nameOf(*service) == nameOf(running.deployment);
    });
    if (named != all.end()) {
        return *named;
    }
    auto open = std::find_if(all.begin(), all.end(), [&](const Json* service) {
        return !ingressesTo(running, nameOf(*service)).empty();
    });
    if (open != all.end()) {
        return *open;
    }
    return all.empty() ? nullptr : all.front();
}

const Json* mainPortOf(const Json& service) {
    const auto& ports = base::arrayAt(service, "/spec/ports");
    auto isWeb = [](const Json& port) {
        auto name = port.value("name", "");
        return port.at("port") == 80 || name == "http" || name == "web";
    };
    auto found = std::find_if(ports.begin(), ports.end(), isWeb);
    if (found != ports.end()) {
        return &*found;
    }
    return ports.empty() ? nullptr : &ports.front();
}

}  // namespace

std::string nameOf(const Json& object) {
    return base::textAt(object, "/metadata/name");
}

const Json& mapAt(const Json& object, const std::string& pointer) {
    static const Json kNone = Json::object();
    const auto* found = base::at(object, pointer);
    return found == nullptr ? kNone : *found;
}

bool selects(const Json& selector, const Json& labels) {
    for (const auto& [label, value] : selector.items()) {
        if (labels.value(label, Json()) != value) {
            return false;
        }
    }
    return !selector.empty();
}

std::vector<const Json*> servicesOf(const Running& running) {
    return those(running.services, [&](const Json& service) {
        return selects(mapAt(service, "/spec/selector"), podLabels(running));
    });
}

std::vector<const Json*> ingressesTo(const Running& running, const std::string& service) {
    return those(running.ingresses, [&](const Json& ingress) { return leadsTo(ingress, service); });
}

const Json* autoscalerOf(const Running& running) {
    for (const auto& autoscaler : running.autoscalers) {
        if (base::textAt(autoscaler, "/spec/scaleTargetRef/kind") == "Deployment" &&
            base::textAt(autoscaler, "/spec/scaleTargetRef/name") == nameOf(running.deployment)) {
            return &autoscaler;
        }
    }
    return nullptr;
}

std::vector<const Json*> budgetsOf(const Running& running) {
    return those(running.budgets, [&](const Json& budget) {
        const auto* given = base::at(budget, "/spec/selector");
        return given != nullptr && base::matchesSelector(*given, podLabels(running));
    });
}

std::vector<std::string> replicaSetsOf(const Running& running) {
    std::vector<std::string> out;
    for (const auto& set : running.replicaSets) {
        if (api::isControlledBy(set, running.deployment) &&
            base::intAt(set, "/spec/replicas").value_or(0) > 0) {
            out.push_back(nameOf(set));
        }
    }
    return out;
}

Entrance entranceOf(const Running& running) {
    const auto& containers = base::arrayAt(running.deployment, "/spec/template/spec/containers");
    Entrance out{.service = mainServiceOf(running),
                 .container = base::textAt(containers, "/0/name"),
                 .port = base::intAt(containers, "/0/ports/0/containerPort").value_or(0)};
    const auto* port = out.service == nullptr ? nullptr : mainPortOf(*out.service);
    if (port == nullptr) {
        return out;
    }
    const auto* given = base::at(*port, "/targetPort");
    const Json target = given == nullptr ? port->at("port") : *given;
    out.port = target.is_number() ? target.get<int64_t>() : out.port;
    for (const auto& container : containers) {
        for (const auto& one : base::arrayAt(container, "/ports")) {
            if (one.value("name", Json()) == target || one.at("containerPort") == target) {
                out.container = base::textAt(container, "/name");
                out.port = one.at("containerPort").get<int64_t>();
                return out;
            }
        }
    }
    return out;
}

}  // namespace cli::adopt
