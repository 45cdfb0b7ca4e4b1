#include "plan/adoption.h"

#include <algorithm>
#include <tuple>

#include "api/condition.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/pod/web_pods.h"
#include "plan/routing.h"

namespace plan {
namespace {

using base::Json;

constexpr const char* kTcp = "TCP";

// Which port of the new pods stands for the one of the old pods that a Service led to.
Json targetOf(const api::Web& web, const Json& port, bool only) {
    const auto* given = base::at(port, "/targetPort");
    Json target = given == nullptr ? port.at("port") : *given;
    for (const auto& further : web.ports) {
        if (target == further.port || target == further.name) {
            return further.name;
        }
    }
    bool elsewhere = target.is_number() && target != web.port && !only;
    bool tcp = port.value("protocol", kTcp) == kTcp;
    return elsewhere || !tcp ? target : Json(kWebPort);
}

bool isPublic(const Json& port) {
    return port.at("port") == kPublicPort && port.at("protocol") == kTcp;
}

// Of several ports each has to have a name, another one each.
void nameAll(Json& ports) {
    for (auto& port : ports) {
        if (port.value("name", "").empty()) {
            port["name"] = "port-" + base::dumpJson(port.at("port"));
        }
    }
}

const Json* pathLike(const Json& ingress, const std::string& host, const Json& path) {
    constexpr const char* kService = "/backend/service/name";
    for (const auto& rule : base::arrayAt(ingress, "/spec/rules")) {
        for (const auto& one : base::arrayAt(rule, "/http/paths")) {
            if (base::textAt(rule, "/host") == host &&
                base::textAt(one, "/path") == base::textAt(path, "/path") &&
                base::textAt(one, kService) == base::textAt(path, kService)) {
                return &one;
            }
        }
    }
    return nullptr;
}

}  // namespace

bool canServeAdopted(const Plan& plan) {
    const auto conditions = api::fromJson<api::StatusConditions>(plan.status).conditions;
    const auto* serves = api::findCondition(conditions, "WebReady");
    return serves != nullptr && serves->status == api::kTrue;
}

bool isGivenTo(const Json& object, const std::string& app) {
    return annotationOf(object, kAdoptAnnotation) == app;
}

const Json* givenChild(const api::ScalableApp& app, const Observed& observed,
                       const std::string& kind) {
    const auto* child = findChild(observed, kind, app.name);
    return child != nullptr && isGivenTo(*child, app.name) ? child : nullptr;
}

void keepForClients(const api::ScalableApp& app, const Json& had, Json& service) {
    auto& spec = service["spec"];
    auto type = base::textAt(had, "/spec/type");
    if (app.loadBalancer.exposure != api::Exposure::LoadBalancer && !type.empty()) {
        spec["type"] = type;
    }
    const auto& before = base::arrayAt(had, "/spec/ports");
    auto ports = Json::array();
    for (const auto& port : before) {
        Json kept{{"port", port.at("port")},
                  {"protocol", port.value("protocol", kTcp)},
                  {"targetPort", targetOf(app.web, port, before.size() == 1)}};
        if (auto name = port.value("name", ""); !name.empty()) {
            kept["name"] = name;
        }
        ports.push_back(std::move(kept));
    }
    if (std::none_of(ports.begin(), ports.end(), isPublic)) {
        auto own = spec["ports"][0];
        bool taken = std::any_of(ports.begin(), ports.end(), [](const Json& port) {
            return port.value("name", "") == kWebPort;
        });
        if (taken) {
            own.erase("name");
        }
        ports.push_back(std::move(own));
    }
    if (ports.size() > 1) {
        nameAll(ports);
    }
    // Whatever the order in which the server has them: the same intent each time.
    std::sort(ports.begin(), ports.end(), [](const Json& a, const Json& b) {
        auto key = [](const Json& port) {
            return std::tuple(port.at("port").get<int64_t>(),
                              port.at("protocol").get<std::string>());
        };
        return key(a) < key(b);
    });
    spec["ports"] = std::move(ports);
}

void keepForVisitors(const Json& had, Json& ingress) {
    auto& spec = ingress["spec"];
    auto byName = base::textAt(had, "/spec/ingressClassName");
    if (!byName.empty()) {
        spec["ingressClassName"] = byName;
    } else if (base::at(had, "/metadata/annotations/kubernetes.io~1ingress.class") != nullptr) {
        spec.erase("ingressClassName");
    }
    for (auto& rule : spec["rules"]) {
        for (auto& path : rule["http"]["paths"]) {
            if (const auto* same = pathLike(had, base::textAt(rule, "/host"), path)) {
                path = Json(*same);
            }
        }
    }
}

}  // namespace plan
