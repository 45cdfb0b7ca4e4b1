#include "plan/cache/objects.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "plan/cache/changes.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/rollout.h"
#include "plan/stateful/secrets.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

Json port(const char* name, int64_t number, int64_t target) {
    return {{"name", name}, {"port", number}, {"targetPort", target}, {"protocol", "TCP"}};
}

Json service(const ScalableApp& app, const CacheSet& set, const std::string& name, Json ports) {
    Json out = childOf(app, "v1", "Service", name, kCacheTier);
    Json selector = selectorFor(app, kCacheTier);
    selector[kSetLabel] = set.type;
    out["spec"] = {{"selector", std::move(selector)}, {"ports", std::move(ports)}};
    return out;
}

Json serviceForClients(const ScalableApp& app, const CacheSet& set, const char* suffix, Json port,
                       SelectorMark mark) {
    Json out = service(app, set, set.name + suffix, Json::array({std::move(port)}));
    out["spec"]["selector"] = distinctSelector(out["spec"]["selector"], mark);
    return out;
}

// Returns the Service that gives one Redis pod a fixed address. It also leads to an unready pod,
// because the pods must find each other before they are ready. A deleted Service is recreated with
// its previous address.
Json memberService(const ScalableApp& app, const CacheSet& set, int64_t place,
                   const Observed& observed) {
    auto name = memberName(set, place);
    Json out = service(app, set, name,
                       Json::array({port("redis", kRedisPort, kRedisPort),
                                    port("joining", kJoiningPort, kJoiningPort),
                                    port("sentinel", kSentinelPort, kSentinelPort)}));
    out["spec"]["selector"]["statefulset.kubernetes.io/pod-name"] = name;
    out["spec"]["publishNotReadyAddresses"] = true;
    auto addresses = addressesOf(set, observed);
    bool lost =
        statefulSetOf(set, observed) != nullptr && findChild(observed, "Service", name) == nullptr;
    if (lost && !addresses.empty()) {
        out["spec"]["clusterIP"] = addresses[static_cast<size_t>(place)];
    }
    return out;
}

std::string hostOf(const ScalableApp& app, const CacheSet& set, const char* suffix) {
    return set.name + suffix + "." + app.namespace_ + ".svc";
}

SecretIntent secretFor(const ScalableApp& app, const CacheSet& set) {
    std::string password = "${password:" + set.type + "}";
    std::string port = std::to_string(kRedisPort);
    std::string host = hostOf(app, set, "-rw");
    return secretOf(
        app, set.secret, kCacheTier,
        {{"type", "redis"},
         {"provider", "scalableapp"},
         {"host", host},
         {"port", port},
         {"password", password},
         {"uri", "redis://:" + password + "@" + host + ":" + port + "/0"},
         {"sentinels", hostOf(app, set, "-sentinel") + ":" + std::to_string(kSentinelPort)},
         {"masterName", setName(app, set)}});
}

SecretIntent loginsFor(const ScalableApp& app, const CacheSet& set) {
    std::map<std::string, std::string> passwords;
    for (const char* user : {"admin", "replication", "sentinel"}) {
        passwords[user] = "${password:" + set.type + "-" + user + "}";
    }
    return secretOf(app, loginsSecret(set), kCacheTier, passwords);
}

}  // namespace

std::string cacheAddress(const ScalableApp& app, const CacheSet& set) {
    return hostOf(app, set, "-rw") + ":" + std::to_string(kRedisPort);
}

void addCacheServices(const ScalableApp& app, const CacheSet& set, const Observed& observed,
                      TierIntents& out) {
    bool several = set.members > 1;
    Json headless =
        service(app, set, set.name, Json::array({port("redis", kRedisPort, kRedisPort)}));
    headless["spec"]["clusterIP"] = "None";
    if (isGainingVolumes(set, observed) || awaitsSuccessor(set, observed)) {
        headless["metadata"]["annotations"][kSuccessionAnnotation] =
            hasSeparateLogins(set, observed) ? kSeparateLogins : kSharedLogin;
    }
    out.objects.push_back(std::move(headless));
    // With several Redis pods, clients connect through a proxy sidecar. A single pod has none, so
    // after a scale-up from one pod, the Services lead straight to Redis until a new pod is ready.
    const auto ready = readyPodsOf(podsOf(set, observed));
    const bool proxied =
        several && (ready.empty() || std::ranges::any_of(ready, [](const Json* pod) {
                        return podVariable(*pod, "MEMBERS") != "";
                    }));
    out.objects.push_back(serviceForClients(
        app, set, "-rw", port("redis", kRedisPort, proxied ? kPrimaryPort : kRedisPort),
        SelectorMark::Component));
    out.objects.push_back(serviceForClients(
        app, set, "-ro", port("redis", kRedisPort, proxied ? kReplicaPort : kRedisPort),
        SelectorMark::Instance));
    if (!several) {
        return;
    }
    out.objects.push_back(serviceForClients(app, set, "-sentinel",
                                            port("sentinel", kSentinelPort, kSentinelPort),
                                            SelectorMark::PartOf));
    for (int64_t i = 0; i < set.members; ++i) {
        out.objects.push_back(memberService(app, set, i, observed));
    }
}

void addCacheSecrets(const ScalableApp& app, const CacheSet& set, const Observed& observed,
                     TierIntents& out) {
    if (secretMayBeMissing(observed, "StatefulSet", set.name, set.secret)) {
        out.secrets.push_back(secretFor(app, set));
    }
    if (hasSeparateLogins(set, observed) &&
        secretMayBeMissing(observed, "StatefulSet", set.name, loginsSecret(set))) {
        out.secrets.push_back(loginsFor(app, set));
    }
}

}  // namespace plan
