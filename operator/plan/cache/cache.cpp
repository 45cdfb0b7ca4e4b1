#include "plan/cache/cache.h"

#include <algorithm>

#include "plan/cache/pod.h"
#include "plan/cache/rollout.h"
#include "plan/cache/sets.h"
#include "plan/cache/state.h"
#include "plan/diff.h"
#include "plan/workload/children.h"
#include "plan/workload/names.h"
#include "plan/workload/network_policy.h"
#include "plan/workload/rollout.h"
#include "plan/workload/secrets.h"
#include "plan/workload/stateful_set.h"
#include "plan/workload/volumes.h"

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

// Members look for one another before they are ready. One that was deleted gets the address again
// that all others know.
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

void addServices(const ScalableApp& app, const CacheSet& set, const Observed& observed,
                 TierIntents& out) {
    bool several = set.members > 1;
    Json headless =
        service(app, set, set.name, Json::array({port("redis", kRedisPort, kRedisPort)}));
    headless["spec"]["clusterIP"] = "None";
    out.objects.push_back(std::move(headless));
    out.objects.push_back(
        service(app, set, set.name + "-rw",
                Json::array({port("redis", kRedisPort, several ? kPrimaryPort : kRedisPort)})));
    out.objects.push_back(
        service(app, set, set.name + "-ro",
                Json::array({port("redis", kRedisPort, several ? kReplicaPort : kRedisPort)})));
    if (!several) {
        return;
    }
    out.objects.push_back(service(app, set, set.name + "-sentinel",
                                  Json::array({port("sentinel", kSentinelPort, kSentinelPort)})));
    for (int64_t i = 0; i < set.members; ++i) {
        out.objects.push_back(memberService(app, set, i, observed));
    }
}

// Each set has a quorum of its own, so a missing member of one holds up no drain of the other.
Json budget(const ScalableApp& app, const CacheSet& set) {
    Json out = memberBudget(app, app.name + "-" + set.type, kCacheTier);
    out["spec"]["selector"]["matchLabels"][kSetLabel] = set.type;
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

// An upgrade of the operator restarts no member: other scripts come with the next change that does.
Json withScriptsOf(const Json& there, Json set) {
    constexpr const char* kAnnotations = "/spec/template/metadata/annotations";
    Json same = set;
    same[Json::json_pointer(kAnnotations)] = *base::at(there, kAnnotations);
    return differs(same["spec"], there["spec"]) ? set : same;
}

Json redisSet(const ScalableApp& app, const CacheSet& set,
              const std::vector<std::string>& addresses, const Observed& observed) {
    std::vector<Json> claims;
    if (set.persistent) {
        claims = claimsOf(statefulSetOf(set, observed), claim("data", volumeGiB(set), ""));
    }
    Json out = statefulSet(app, {.name = set.name,
                                 .tier = kCacheTier,
                                 .members = set.replicas,
                                 .pod = cachePod(app, set, addresses),
                                 .claims = std::move(claims)});
    out["metadata"]["labels"][kSetLabel] = set.type;
    out["spec"]["selector"]["matchLabels"][kSetLabel] = set.type;
    if (set.persistent) {
        // Every member has all data. What one that was taken away had would only grow old.
        out["spec"]["persistentVolumeClaimRetentionPolicy"]["whenScaled"] = "Delete";
    }
    const auto* there = statefulSetOf(set, observed);
    return there == nullptr ? out : withScriptsOf(*there, std::move(out));
}

std::optional<Cause> persistenceProblem(const CacheSet& set, const Observed& observed) {
    const auto* there = statefulSetOf(set, observed);
    if (there == nullptr ||
        set.persistent != base::arrayAt(*there, "/spec/volumeClaimTemplates").empty()) {
        return std::nullopt;
    }
    return Cause{.reason = "PersistenceFixed",
                 .subject = "",
                 .detail = "`cache.persistence` cannot change while " + set.name +
                           " exists; put it back, or remove `cache`, apply, and add it again",
                 .since = "",
                 .needsHelp = true};
}

TierIntents intents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    for (const auto& asked : cacheSets(app)) {
        out.problem = persistenceProblem(asked, observed);
        if (out.problem) {
            return out;
        }
        auto set = nextStep(asked, observed);
        if (secretMayBeMissing(observed, "StatefulSet", set.name, set.secret)) {
            out.secrets.push_back(secretFor(app, set));
        }
        addServices(app, set, observed, out);
        out.objects.push_back(budget(app, set));
        auto addresses = addressesOf(set, observed);
        const auto* there = statefulSetOf(set, observed);
        if (set.members > 1 && addresses.empty()) {
            // The Services come first: the next reconcile has their addresses.
            if (there != nullptr) {
                out.staying.push_back(there);
            }
            continue;
        }
        out.objects.push_back(redisSet(app, set, addresses, observed));
        if (set.persistent) {
            out.patches = growVolumes(observed, kCacheTier, volumeGiB(set));
        }
        if (const auto* pod = nextReplaced(set, out.objects.back(), observed)) {
            out.replaced.push_back(pod);
        }
    }
    out.objects.push_back(
        closedTo(app, app.name + "-cache", kCacheTier,
                 {.application = {kRedisPort, kPrimaryPort, kReplicaPort, kSentinelPort},
                  .operator_ = {kMembersPort}},
                 observed.around.operatorNamespace));
    return out;
}

std::optional<Hop> hop(const HopEvidence& seen) {
    return hopByCondition(seen, kCacheTier, kCacheCondition);
}

bool wanted(const ScalableApp& app) {
    return app.cache.has_value();
}

std::vector<Binding> bindings(const ScalableApp& app) {
    std::vector<Binding> out;
    for (const auto& set : cacheSets(app)) {
        bool sessions = set.type == kSessions;
        Binding binding{.type = set.type,
                        .secret = set.secret,
                        .environment = {{sessions ? "SESSION_URL" : "CACHE_URL", "uri"}}};
        if (!sessions) {
            binding.values = {{"CACHE_TTL_SECONDS", std::to_string(app.cache->ttlSeconds)}};
        }
        out.push_back(std::move(binding));
    }
    return out;
}

}  // namespace

Tier cacheTier() {
    return {
        .name = kCacheTier,
        .condition = kCacheCondition,
        .wanted = wanted,
        .intents = intents,
        .state = cacheState,
        .hop = hop,
        .questions = cacheQuestions,
        .bindings = bindings,
        .remedies = {{"NoPrimary",
                      "see why its members do not agree: kubectl -n $NS logs -l $PODS -c sentinel"},
                     {"PersistenceFixed",
                      "put `cache.persistence` back, or remove `cache`, apply, and add it again"}}};
}

}  // namespace plan
