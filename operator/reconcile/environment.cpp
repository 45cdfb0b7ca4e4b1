#include "reconcile/environment.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/json.h"
#include "plan/opening_policies.h"
#include "plan/routing.h"
#include "reconcile/resources.h"

namespace reconcile {
namespace {

using namespace std::chrono_literals;

constexpr auto kFresh = 10s;
constexpr auto kLasting = 10min;

const kube::ResourceType kGatewayClasses{plan::kGatewayGroup, "v1", "gatewayclasses",
                                         "GatewayClass", false};

// Whether the answer of discovery has that resource.
bool lists(const std::string& discovery, const std::string& name) {
    auto answer = base::parseJson(discovery);
    if (!answer) {
        return false;
    }
    const auto& resources = base::arrayAt(*answer, "/resources");
    return std::any_of(resources.begin(), resources.end(), [&](const base::Json& resource) {
        return base::stringAt(resource, "/name") == name;
    });
}

// Whether it has every kind that is needed.
bool listsAll(const std::string& discovery) {
    return std::all_of(optionalTypes().begin(), optionalTypes().end(),
                       [&](const auto& type) { return lists(discovery, type.plural); });
}

// Whether the status is of an earlier spec, or a change is still under way.
bool isChanging(const api::ScalableApp& app) {
    const auto& observed = app.status.observedGeneration;
    return observed && (*observed != app.generation ||
                        api::findCondition(app.status.conditions, "Reconciling") != nullptr);
}

// The caches have only the policies of applications.
void findOpeningPolicies(kube::Client& client, const api::ScalableApp& app, plan::Environment& out,
                         const std::stop_token& stop) {
    const auto listed = client.list(*childType("networking.k8s.io/v1", "NetworkPolicy"),
                                    {.namespace_ = app.namespace_}, stop);
    if (!listed) {
        out.policiesProblem = listed.error().str();
        return;
    }
    std::vector<base::Json> policies;
    policies.reserve(listed->items.size());
    for (const auto& item : listed->items) {
        policies.push_back(item->json());
    }
    out.openingPolicies = plan::policiesThatOpen(app, policies);
}

kube::ApiError asking(const std::string& what, kube::ApiError error) {
    error.message = what + " cannot be determined: " + error.message;
    return error;
}

}  // namespace

bool dependsOnEnvironment(const api::ScalableApp& app) {
    return plan::concernsGateway(app) || !plan::tlsSecretOf(app).empty() || isChanging(app);
}

EnvironmentReader::EnvironmentReader(kube::Client& client, ExposureSettings settings,
                                     const base::Clock& clock, std::function<void()> onGatewayApi)
    : client_(client),
      settings_(std::move(settings)),
      clock_(clock),
      onGatewayApi_(std::move(onGatewayApi)) {}

kube::ApiResult<plan::Environment> EnvironmentReader::look(const api::ScalableApp& app,
                                                           std::stop_token stop) {
    plan::Environment out;
    out.operatorReplicas = settings_.operatorReplicas;
    out.operatorNamespace = settings_.operatorNamespace;
    out.patroniImage = settings_.patroniImage;
    out.bucketImage = settings_.bucketImage;
    out.metricsReaders = settings_.metricsReaders;
    out.scrapers = settings_.scrapers;
    out.platform = settings_.platform;
    out.ingressClass = settings_.ingressClass;
    out.sharedGateway = settings_.sharedGateway;
    out.gateway = settings_.gateway;
    if (plan::concernsGateway(app)) {
        auto facts = clusterFacts(stop);
        if (!facts) {
            return std::unexpected(facts.error());
        }
        out.gatewayApi = facts->gatewayApi;
        out.gatewayClass = facts->gatewayClass;
        out.gatewayClassProblem = facts->gatewayClassProblem;
    }
    if (app.copy && app.copy->isolated.value_or(true)) {
        findOpeningPolicies(client_, app, out, stop);
    }
    out.tlsSecret = tlsSecret(app, stop);
    out.resizeInPlace = isChanging(app) && resizeInPlace(stop);
    return out;
}

// Where it cannot be asked it is asked again by the next app.
bool EnvironmentReader::resizeInPlace(std::stop_token stop) {
    const std::lock_guard lock(mutex_);
    if (!resizeInPlace_ || clock_.steady() - resizeAskedAt_ >= kLasting) {
        auto discovery = client_.getRaw("/api/v1", stop);
        resizeAskedAt_ = clock_.steady();
        resizeInPlace_.reset();
        if (discovery) {
            resizeInPlace_ = lists(*discovery, "pods/resize");
        }
    }
    return resizeInPlace_.value_or(false);
}

// Where the server cannot say, what it said before goes on.
kube::ApiResult<EnvironmentReader::ClusterFacts> EnvironmentReader::clusterFacts(
    std::stop_token stop) {
    const std::lock_guard lock(mutex_);
    if (facts_ && clock_.steady() - askedAt_ < kFresh) {
        return *facts_;
    }
    auto facts = ask(stop);
    if (!facts && !facts_) {
        return facts;
    }
    if (facts) {
        facts_ = std::move(facts).value();
    }
    askedAt_ = clock_.steady();
    if (facts_->gatewayApi && onGatewayApi_) {
        std::exchange(onGatewayApi_, {})();
    }
    return *facts_;
}

kube::ApiResult<EnvironmentReader::ClusterFacts> EnvironmentReader::ask(
    std::stop_token stop) const {
    ClusterFacts out;
    auto discovery = client_.getRaw(std::string("/apis/") + plan::kGatewayGroup + "/v1", stop);
    const bool absent = !discovery && (discovery.error().is(kube::ErrorKind::NotFound) ||
                                       discovery.error().is(kube::ErrorKind::Forbidden));
    if (!discovery && !absent) {
        return std::unexpected(
            asking("whether the cluster has the Gateway API", discovery.error()));
    }
    out.gatewayApi = discovery && listsAll(*discovery);
    if (out.gatewayApi && settings_.sharedGateway.empty()) {
        if (auto chosen = chooseClass(out, stop); !chosen) {
            return std::unexpected(chosen.error());
        }
    }
    return out;
}

kube::ApiResult<void> EnvironmentReader::chooseClass(ClusterFacts& facts,
                                                     std::stop_token stop) const {
    if (!settings_.gatewayClass.empty()) {
        facts.gatewayClass = settings_.gatewayClass;
        return {};
    }
    constexpr const char* kRemedy = ": set `exposure.gatewayClassName` in the operator's chart";
    auto classes = client_.list(kGatewayClasses, {}, stop);
    if (!classes && !classes.error().is(kube::ErrorKind::Forbidden)) {
        return std::unexpected(asking("which GatewayClasses the cluster has", classes.error()));
    }
    if (!classes) {
        facts.gatewayClassProblem = "the cluster's GatewayClasses cannot be listed (" +
                                    classes.error().str() + ")" + kRemedy;
    } else if (classes->items.size() == 1) {
        facts.gatewayClass = classes->items.front()->meta().key.name;
    } else if (classes->items.empty()) {
        facts.gatewayClassProblem =
            "the cluster has no GatewayClass: install a controller of the Gateway API";
    } else {
        facts.gatewayClassProblem = "the cluster has " + std::to_string(classes->items.size()) +
                                    " GatewayClasses and none is chosen" + kRemedy;
    }
    return {};
}

plan::Presence EnvironmentReader::tlsSecret(const api::ScalableApp& app,
                                            std::stop_token stop) const {
    const auto& name = plan::tlsSecretOf(app);
    if (name.empty()) {
        return plan::Presence::Unknown;
    }
    // Of the answer nothing is kept but that there is one.
    auto there = client_.getRaw(kSecrets.path({app.namespace_, name}), stop);
    if (there) {
        return plan::Presence::There;
    }
    bool missing = there.error().is(kube::ErrorKind::NotFound);
    return missing ? plan::Presence::Missing : plan::Presence::Unknown;
}

}  // namespace reconcile
