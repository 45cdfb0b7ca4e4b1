#include "plan/exposure/exposure.h"

#include <algorithm>
#include <format>

#include "api/condition.h"
#include "plan/adoption.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/served_bucket.h"
#include "plan/pod/web_pods.h"
#include "plan/routing.h"

namespace plan {
namespace {

using api::Exposure;
using api::ScalableApp;
using base::Json;
using namespace std::chrono_literals;

constexpr const char* kExposed = "Exposed";
constexpr const char* kPartly = "PartiallyEnforced";
// Of a Gateway of its own.
constexpr const char* kSafeListener = "https";
constexpr const char* kPlainListener = "http";
// What no watch tells of: definitions and classes that appear, a Secret that comes or goes.
constexpr auto kAskAgain = 10s;
constexpr auto kAskRarely = 60s;

// The tier is wanted only with one of these three exposures.
api::EntryPointType entryPointOf(const ScalableApp& app) {
    using enum api::EntryPointType;
    const auto exposure = app.loadBalancer.exposure;
    return exposure == Exposure::Ingress   ? Ingress
           : exposure == Exposure::Gateway ? Gateway
                                           : LoadBalancer;
}

bool byName(const ScalableApp& app) {
    return app.loadBalancer.exposure == Exposure::Ingress ||
           app.loadBalancer.exposure == Exposure::Gateway;
}

std::string gatewayApiVersion() {
    return std::string(kGatewayGroup) + "/v1";
}

std::string redirectName(const ScalableApp& app) {
    return app.name + "-redirect";
}

// --- objects

std::vector<std::string> hostsOf(const ScalableApp& app) {
    std::vector<std::string> out{app.loadBalancer.host};
    out.insert(out.end(), app.loadBalancer.hosts.begin(), app.loadBalancer.hosts.end());
    return out;
}

Json ingressOf(const ScalableApp& app, const Observed& observed) {
    const auto& spec = app.loadBalancer;
    Json port{{"name", kWebPort}};
    if (givenChild(app, observed, "Service") != nullptr) {
        port = {{"number", kPublicPort}};  // its name is the one that it had before
    }
    Json backend{{"service", {{"name", app.name}, {"port", std::move(port)}}}};
    Json path{{"path", "/"}, {"pathType", "Prefix"}, {"backend", backend}};
    Json out = childOf(app, "networking.k8s.io/v1", "Ingress", app.name, kExposureTier);
    annotateExposure(app, out);
    for (const auto& host : hostsOf(app)) {
        out["spec"]["rules"].push_back(
            {{"host", host}, {"http", {{"paths", Json::array({path})}}}});
    }
    if (!spec.tlsSecretName.empty()) {
        out["spec"]["tls"] =
            Json::array({{{"hosts", hostsOf(app)}, {"secretName", spec.tlsSecretName}}});
    }
    if (!observed.environment.ingressClass.empty()) {
        out["spec"]["ingressClassName"] = observed.environment.ingressClass;
    }
    if (const auto* had = givenChild(app, observed, "Ingress")) {
        keepForVisitors(*had, out);
    }
    return out;
}

// Each host has listeners of its own; those of the first have the plain names.
std::string listenerName(const char* name, size_t host) {
    return host == 0 ? name : name + ("-" + std::to_string(host));
}

Json listenerOf(const std::string& name, const std::string& host, int64_t port,
                const char* protocol) {
    return {{"name", name},
            {"hostname", host},
            {"port", port},
            {"protocol", protocol},
            {"allowedRoutes", {{"namespaces", {{"from", "Same"}}}}}};
}

Json gatewayOf(const ScalableApp& app, const Environment& environment) {
    const auto& secret = app.loadBalancer.tlsSecretName;
    auto hosts = hostsOf(app);
    auto listeners = Json::array();
    for (size_t i = 0; i < hosts.size(); ++i) {
        if (!secret.empty()) {
            Json certificate{{"group", ""}, {"kind", "Secret"}, {"name", secret}};
            auto safe = listenerOf(listenerName(kSafeListener, i), hosts[i],
                                   environment.gateway.httpsPort, "HTTPS");
            safe["tls"] = {{"mode", "Terminate"}, {"certificateRefs", Json::array({certificate})}};
            listeners.push_back(std::move(safe));
        }
        listeners.push_back(listenerOf(listenerName(kPlainListener, i), hosts[i],
                                       environment.gateway.httpPort, "HTTP"));
    }
    Json out = childOf(app, gatewayApiVersion(), "Gateway", app.name, kExposureTier);
    annotateExposure(app, out);
    out["spec"]["listeners"] = std::move(listeners);
    if (!environment.gatewayClass.empty()) {
        out["spec"]["gatewayClassName"] = environment.gatewayClass;
    }
    return out;
}

Json routeNamed(const ScalableApp& app, const std::string& name, Json parents, Json rule) {
    rule["matches"] = Json::array({{{"path", {{"type", "PathPrefix"}, {"value", "/"}}}}});
    Json out = childOf(app, gatewayApiVersion(), "HTTPRoute", name, kExposureTier);
    out["spec"] = {{"parentRefs", std::move(parents)},
                   {"hostnames", hostsOf(app)},
                   {"rules", Json::array({std::move(rule)})}};
    return out;
}

// `listener` empty: any.
Json ownGateway(const ScalableApp& app, const char* listener) {
    Json gateway{{"group", kGatewayGroup}, {"kind", "Gateway"}, {"name", app.name}};
    if (*listener == '\0') {
        return Json::array({std::move(gateway)});
    }
    auto out = Json::array();
    for (size_t i = 0; i <= app.loadBalancer.hosts.size(); ++i) {
        gateway["sectionName"] = listenerName(listener, i);
        out.push_back(gateway);
    }
    return out;
}

Json routeOf(const ScalableApp& app, const Environment& environment) {
    Json parents = ownGateway(app, app.loadBalancer.tlsSecretName.empty() ? "" : kSafeListener);
    if (!environment.sharedGateway.empty()) {
        size_t slash = environment.sharedGateway.find('/');
        parents = Json::array({{{"group", kGatewayGroup},
                                {"kind", "Gateway"},
                                {"name", environment.sharedGateway.substr(slash + 1)},
                                {"namespace", environment.sharedGateway.substr(0, slash)}}});
    }
    Json backend{{"group", ""},
                 {"kind", "Service"},
                 {"name", app.name},
                 {"port", kPublicPort},
                 {"weight", 1}};
    Json rule{{"backendRefs", Json::array({std::move(backend)})}};
    // The load balancer limits the wait for a response. A route's limit would also cut downloads
    // and uploads.
    if ((app.resilience.timeoutSeconds || !servedBucketPath(app).empty() ||
         app.routesToWorkers()) &&
        environment.gateway.routeTimeouts) {
        rule["timeouts"] = {{"request", "0s"}};
    }
    Json out = routeNamed(app, app.name, std::move(parents), std::move(rule));
    if (!environment.sharedGateway.empty()) {
        annotateExposure(app, out);
    }
    return out;
}

// Who comes by plain HTTP is told to come again.
Json redirectOf(const ScalableApp& app) {
    Json filter{{"type", "RequestRedirect"},
                {"requestRedirect", {{"scheme", "https"}, {"statusCode", 301}}}};
    return routeNamed(app, redirectName(app), ownGateway(app, kPlainListener),
                      {{"filters", Json::array({std::move(filter)})}});
}

// What stands between the spec and its objects.
std::optional<Cause> obstacle(const ScalableApp& app, const Observed& observed) {
    const auto& environment = observed.environment;
    if (app.loadBalancer.exposure != Exposure::Gateway || observed.assumeServing) {
        return std::nullopt;
    }
    Cause cause{.reason = "", .subject = "", .detail = "", .since = "", .needsHelp = true};
    if (!environment.gatewayApi) {
        cause.reason = "GatewayAPIMissing";
        cause.subject = gatewayApiVersion();
        cause.detail =
            "the cluster has no Gateway and HTTPRoute CRDs: install the Gateway API, or set "
            "`loadBalancer.exposure` to Ingress";
        return cause;
    }
    if (environment.sharedGateway.empty() && environment.gatewayClass.empty()) {
        cause.reason = "GatewayClassUnknown";
        cause.detail = environment.gatewayClassProblem;
        return cause;
    }
    return std::nullopt;
}

TierIntents exposureIntents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    out.problem = obstacle(app, observed);
    if (out.problem) {
        return out;
    }
    if (app.loadBalancer.exposure == Exposure::Ingress) {
        out.objects.push_back(ingressOf(app, observed));
    } else if (app.loadBalancer.exposure == Exposure::Gateway) {
        if (observed.environment.sharedGateway.empty()) {
            out.objects.push_back(gatewayOf(app, observed.environment));
            if (!app.loadBalancer.tlsSecretName.empty()) {
                out.objects.push_back(redirectOf(app));
            }
        }
        out.objects.push_back(routeOf(app, observed.environment));
    }
    return out;
}

// --- state

std::string firstOf(const Json* object, const char* list, const std::vector<const char*>& fields) {
    if (object != nullptr) {
        for (const auto& entry : base::arrayAt(*object, list)) {
            for (const char* field : fields) {
                auto found = base::stringAt(entry, field);
                if (found && !found->empty()) {
                    return *found;
                }
            }
        }
    }
    return "";
}

std::string addressOf(const ScalableApp& app, const Observed& observed) {
    const char* platform = "/status/loadBalancer/ingress";
    switch (app.loadBalancer.exposure) {
        case Exposure::LoadBalancer:
            return firstOf(findChild(observed, "Service", app.name), platform,
                           {"/ip", "/hostname"});
        case Exposure::Ingress:
            return firstOf(findChild(observed, "Ingress", app.name), platform,
                           {"/ip", "/hostname"});
        case Exposure::Gateway:
            return firstOf(findChild(observed, "Gateway", app.name), "/status/addresses",
                           {"/value"});
        case Exposure::ClusterIP:
            break;
    }
    return "";
}

// A condition that says no, by its own generation; what is only on its way is no cause.
std::optional<Cause> refusalIn(const Json& object, const Json& holder,
                               const std::vector<const char*>& types) {
    auto generation = base::intAt(object, "/metadata/generation").value_or(0);
    for (const auto& condition : base::arrayAt(holder, "/conditions")) {
        auto type = base::stringAt(condition, "/type").value_or("");
        auto reason = base::stringAt(condition, "/reason").value_or("");
        bool named = std::any_of(types.begin(), types.end(),
                                 [&](const char* wanted) { return type == wanted; });
        bool current =
            base::intAt(condition, "/observedGeneration").value_or(generation) >= generation;
        // An address that is on its way, or that a cluster without a cloud never gives, is no fault.
        bool isWaiting = reason == "Pending" || reason == "AddressNotAssigned";
        if (named && current && !isWaiting && base::stringAt(condition, "/status") == "False") {
            return Cause{.reason = reason,
                         .subject = base::stringAt(object, "/kind").value_or("") + " " +
                                    base::stringAt(object, "/metadata/name").value_or(""),
                         .detail = base::stringAt(condition, "/message").value_or(""),
                         .since = base::stringAt(condition, "/lastTransitionTime").value_or("")};
        }
    }
    return std::nullopt;
}

// What the Gateway's controller has against it.
std::optional<Cause> refusal(const ScalableApp& app, const Observed& observed) {
    static const Json kNone = Json::object();
    std::vector<std::pair<const Json*, std::vector<const Json*>>> places;
    if (const auto* gateway = findChild(observed, "Gateway", app.name)) {
        auto& holders = places.emplace_back(gateway, std::vector<const Json*>()).second;
        for (const auto& listener : base::arrayAt(*gateway, "/status/listeners")) {
            holders.push_back(&listener);
        }
        const auto* status = base::at(*gateway, "/status");
        holders.push_back(status == nullptr ? &kNone : status);
    }
    for (const auto& name : {app.name, redirectName(app)}) {
        if (const auto* route = findChild(observed, "HTTPRoute", name)) {
            auto& holders = places.emplace_back(route, std::vector<const Json*>()).second;
            for (const auto& parent : base::arrayAt(*route, "/status/parents")) {
                holders.push_back(&parent);
            }
        }
    }
    for (const auto& [object, holders] : places) {
        for (const auto* holder : holders) {
            auto cause = refusalIn(*object, *holder, {"Accepted", "ResolvedRefs", "Programmed"});
            if (cause) {
                return cause;
            }
        }
    }
    return std::nullopt;
}

std::optional<Cause> missingSecret(const ScalableApp& app, const Environment& environment) {
    const auto& name = app.loadBalancer.tlsSecretName;
    if (name.empty() || environment.tlsSecret != Presence::Missing) {
        return std::nullopt;
    }
    return Cause{.reason = "SecretMissing",
                 .subject = name,
                 .detail = "`loadBalancer.tlsSecretName` names no Secret in namespace " +
                           app.namespace_ + ": kubectl create secret tls " + name +
                           " --cert=FILE --key=FILE, or have a certificate issuer create it",
                 .since = ""};
}

// Clauses of the spec that lie with the way in, and that it has no words for.
std::vector<std::string> unenforced(const ScalableApp& app, const Environment& environment) {
    std::vector<std::string> out;
    std::string target = api::word(entryPointOf(app));
    if (app.loadBalancer.algorithm == api::Algorithm::SourceIPHash &&
        app.loadBalancer.trustedProxies == 0) {
        out.push_back(
            "`loadBalancer.algorithm: SourceIPHash`: with `trustedProxies: 0`, every request "
            "comes from the controller of the " +
            target + "; remove that field");
    }
    const bool hasRoute = app.loadBalancer.exposure == Exposure::Gateway;
    if (app.resilience.timeoutSeconds && !(hasRoute && environment.gateway.routeTimeouts)) {
        out.push_back(
            "`resilience.timeoutSeconds`: enforced by the load balancer; the controller of the " +
            target + " has a timeout of its own and may give up sooner" +
            (hasRoute ? ": set `exposure.routeTimeouts` in the operator's chart" : ""));
    }
    if (app.loadBalancer.exposure == Exposure::Gateway && !environment.sharedGateway.empty() &&
        !app.loadBalancer.tlsSecretName.empty()) {
        out.push_back(
            "`loadBalancer.tlsSecretName`: the certificate is chosen by the listener of "
            "the shared Gateway " +
            environment.sharedGateway + "; set it there");
    }
    return out;
}

void tellOfClauses(const ScalableApp& app, const Environment& environment, TierState& out) {
    if (!byName(app)) {
        return;
    }
    std::string message;
    for (const auto& clause : unenforced(app, environment)) {
        message += (message.empty() ? "" : "; ") + clause;
    }
    if (!message.empty()) {
        out.conditions.push_back(
            {.type = kPartly, .value = true, .reason = "NotExpressible", .message = message});
    }
}

std::string urlOf(const ScalableApp& app, const std::string& address) {
    if (byName(app)) {
        return app.loadBalancer.publicUrl();
    }
    bool ipv6 = address.find(':') != std::string::npos;
    return address.empty() ? "" : "http://" + (ipv6 ? "[" + address + "]" : address);
}

std::string progressOf(const ScalableApp& app, const Environment& environment,
                       const std::string& address) {
    std::string out = api::word(entryPointOf(app)) + " " + app.name;
    if (byName(app)) {
        out += " for " + urlOf(app, address);
    }
    out += address.empty() ? ", no address yet" : " at " + address;
    if (!app.loadBalancer.tlsSecretName.empty() && environment.tlsSecret == Presence::Unknown &&
        app.loadBalancer.exposure == Exposure::Ingress) {
        out += "; whether Secret \"" + app.loadBalancer.tlsSecretName +
               "\" is there is not known: the operator has no permission to check "
               "(`exposure.tlsSecretNames` in its chart)";
    }
    return out;
}

std::optional<std::chrono::milliseconds> requeueAfter(const ScalableApp& app,
                                                      const Observed& observed) {
    if (obstacle(app, observed) || observed.environment.tlsSecret == Presence::Missing) {
        return kAskAgain;
    }
    // There it may go; and the right to look for it may be given.
    bool certificate = !app.loadBalancer.tlsSecretName.empty() && !observed.assumeServing;
    return certificate ? std::optional<std::chrono::milliseconds>(kAskRarely) : std::nullopt;
}

void warnOfSharedAddresses(const Environment& environment, TierState& out) {
    for (const auto& [address, apps] : environment.sharedAddresses) {
        const auto others =
            apps.size() == 1 ? *apps.begin()
                             : *apps.begin() + " and " + std::to_string(apps.size() - 1) + " more";
        out.warnings.push_back(
            {.reason = "HostShared",
             .message = "requests for " + address + " can also reach " + others +
                        " in this namespace: remove the host from one manifest, in Git if a GitOps "
                        "tool deploys it. If both are meant to serve it, annotate one with " +
                        kSharedHostAnnotation + "=true"});
    }
}

TierState state(const ScalableApp& app, const Observed& observed) {
    const auto& environment = observed.environment;
    auto address = addressOf(app, observed);
    // The address of a shared Gateway is nobody's business here.
    bool shared =
        app.loadBalancer.exposure == Exposure::Gateway && !environment.sharedGateway.empty();
    TierState out;
    out.cause = missingSecret(app, environment);
    if (!out.cause) {
        out.cause = refusal(app, observed);
    }
    out.serving = !out.cause && (shared || !address.empty());
    out.progress = progressOf(app, environment, shared ? environment.sharedGateway : address);
    // Some controllers never publish an address: that alone keeps no application from being ready.
    out.doing = out.serving ? "" : "WaitingForAddress";
    out.settled = !out.cause;
    out.summary.exposure = api::ExposureStatus{.type = entryPointOf(app), .address = address};
    if (auto url = urlOf(app, address); !url.empty() && !obstacle(app, observed)) {
        out.endpoints = {{"public", url}};
    }
    if (app.loadBalancer.exposure == Exposure::Gateway && !shared &&
        !environment.gatewayClass.empty()) {
        out.summary.effective.edit().exposure.edit().gatewayClassName = environment.gatewayClass;
    }
    tellOfClauses(app, environment, out);
    warnOfSharedAddresses(environment, out);
    out.requeueAfter = requeueAfter(app, observed);
    return out;
}

// --- for people

// From outside the cluster, where a way in is asked for.
std::optional<Hop> exposureHop(const HopEvidence& seen) {
    const auto& exposure = *seen.status.exposure;
    if (!exposure.type) {
        return std::nullopt;
    }
    const auto* exposed = api::findCondition(seen.status.conditions, kExposed);
    Hop hop{.name = "outside",
            .detail = std::format("{} at {}", api::word(exposure.type),
                                  exposure.address.empty() ? "no address yet" : exposure.address),
            .works = exposed != nullptr && exposed->status == api::kTrue};
    for (const auto& endpoint : seen.status.endpoints) {
        if (endpoint.name == "public") {
            hop.detail = endpoint.address + ", " + hop.detail;
        }
    }
    return hop;
}

bool exposureWanted(const ScalableApp& app) {
    return app.loadBalancer.exposure != Exposure::ClusterIP;
}

}  // namespace

Tier exposureTier() {
    return {.name = kExposureTier,
            .condition = kExposed,
            .alsoSets = {kPartly},
            .wanted = exposureWanted,
            .intents = exposureIntents,
            .state = state,
            .hop = exposureHop,
            .outside = true,
            .remedies = {
                {"WaitingForAddress",
                 "see whether a controller handles it: kubectl -n $NS describe services,ingresses"},
                {"GatewayAPIMissing",
                 "install the Gateway API, or set `loadBalancer.exposure` to Ingress"},
                {"GatewayClassUnknown", "set `exposure.gatewayClassName` in the operator's chart"},
                {"SecretMissing",
                 "create the Secret that `loadBalancer.tlsSecretName` names: kubectl -n $NS create "
                 "secret tls NAME --cert=FILE --key=FILE"}}};
}

}  // namespace plan
