#include "plan/cache/cache.h"

#include <algorithm>

#include "plan/cache/limits.h"
#include "plan/cache/pod.h"
#include "plan/cache/rollout.h"
#include "plan/cache/sets.h"
#include "plan/cache/state.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/rollout.h"
#include "plan/pod/pod_template.h"
#include "plan/stateful/secrets.h"
#include "plan/stateful/stateful_set.h"
#include "plan/stateful/volumes.h"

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

SecretIntent loginsFor(const ScalableApp& app, const CacheSet& set) {
    std::map<std::string, std::string> passwords;
    for (const char* user : {"admin", "replication", "sentinel"}) {
        passwords[user] = "${password:" + set.type + "-" + user + "}";
    }
    return secretOf(app, loginsSecret(set), kCacheTier, passwords);
}

void addSecrets(const ScalableApp& app, const CacheSet& set, const Observed& observed,
                TierIntents& out) {
    if (secretMayBeMissing(observed, "StatefulSet", set.name, set.secret)) {
        out.secrets.push_back(secretFor(app, set));
    }
    if (hasSeparateLogins(set, observed) &&
        secretMayBeMissing(observed, "StatefulSet", set.name, loginsSecret(set))) {
        out.secrets.push_back(loginsFor(app, set));
    }
}

// The StatefulSet whose template stays in force; null if `pod` replaces it in any case.
const Json* runningSet(const CacheSet& set, const Json& pod, const Observed& observed) {
    const auto* there = statefulSetOf(set, observed);
    const auto* running = there == nullptr ? nullptr : base::at(*there, "/spec/template");
    bool changed =
        running != nullptr && isOfFirstRelease(*running) && specChangedSince(*running, pod);
    return changed ? nullptr : there;
}

Json redisSet(const ScalableApp& app, const CacheSet& set,
              const std::vector<std::string>& addresses, const Json& pod,
              const Observed& observed) {
    std::vector<Json> claims;
    if (set.persistent) {
        claims = claimsOf(statefulSetOf(set, observed),
                          claim("data", volumeGiB(set), app.cache->storage.storageClassName));
    }
    Json out = statefulSet(app, {.name = set.name,
                                 .tier = kCacheTier,
                                 .members = set.replicas,
                                 .pod = pod,
                                 .claims = std::move(claims),
                                 .running = runningSet(set, pod, observed),
                                 .inputs = cachePodInputs(app, set, addresses)});
    out["metadata"]["labels"][kSetLabel] = set.type;
    out["spec"]["selector"]["matchLabels"][kSetLabel] = set.type;
    if (set.persistent) {
        // Every member has all data. What one that was taken away had would only grow old.
        out["spec"]["persistentVolumeClaimRetentionPolicy"]["whenScaled"] = "Delete";
    }
    return out;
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

// The PVCs count, not the claim template: without a class, Kubernetes fills in the default one.
std::optional<Cause> classProblem(const ScalableApp& app, const CacheSet& set,
                                  const Observed& observed) {
    const auto& asked = app.cache->storage.storageClassName;
    if (!set.persistent || asked.empty()) {
        return std::nullopt;
    }
    for (const auto* volume : volumesOf(observed, kCacheTier)) {
        auto name = base::textAt(*volume, "/metadata/name");
        auto actual = base::textAt(*volume, "/spec/storageClassName");
        if (name.starts_with("data-" + set.name + "-") && actual != asked) {
            return Cause{.reason = "StorageClassFixed",
                         .subject = "",
                         .detail = "`cache.storage.storageClassName` is \"" + asked +
                                   "\", but PVC " + name + " has " +
                                   (actual.empty() ? "no class" : "the class \"" + actual + "\"") +
                                   ", which cannot change",
                         .since = "",
                         .needsHelp = true};
        }
    }
    return std::nullopt;
}

TierIntents intents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    AllowedPorts open{.application = {kRedisPort, kPrimaryPort, kReplicaPort, kSentinelPort},
                      .operator_ = {kMembersPort}};
    for (const auto& asked : cacheSets(app)) {
        out.problem = persistenceProblem(asked, observed);
        out.problem = out.problem ? out.problem : classProblem(app, asked, observed);
        if (out.problem) {
            return out;
        }
        auto set = nextStep(asked, observed);
        auto addresses = addressesOf(set, observed);
        auto pod = cachePod(app, set, addresses, hasSeparateLogins(set, observed));
        if (!pod) {
            out.problem = invalidPatch(pod.error().message);
            return out;
        }
        addSecrets(app, set, observed, out);
        addServices(app, set, observed, out);
        out.objects.push_back(budget(app, set));
        if (startsUnlimited(set, observed)) {
            open.operator_ = {kRedisPort, kMembersPort};
            addLimitCommands(set, observed, out);
        }
        const auto* there = statefulSetOf(set, observed);
        if (set.members > 1 && addresses.empty()) {
            // The Services come first: the next reconcile has their addresses.
            if (there != nullptr) {
                out.staying.push_back(there);
            }
            continue;
        }
        out.objects.push_back(redisSet(app, set, addresses, *pod, observed));
        if (set.persistent) {
            out.patches = growVolumes(observed, kCacheTier, volumeGiB(set));
        }
        if (const auto* next = nextReplaced(set, out.objects.back(), observed)) {
            out.replaced.push_back(next);
        }
    }
    // First, so that no member is created when the policy cannot be.
    out.objects.insert(out.objects.begin(), closedTo(app, app.name + "-cache", kCacheTier, open,
                                                     observed.environment.operatorNamespace));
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
    return {.name = kCacheTier,
            .condition = kCacheCondition,
            .wanted = wanted,
            .intents = intents,
            .state = cacheState,
            .hop = hop,
            .polls = cachePolls,
            .bindings = bindings,
            .remedies = {
                {"NoPrimary",
                 "see why its members do not agree: kubectl -n $NS logs -l $PODS -c sentinel"},
                {"PersistenceFixed",
                 "put `cache.persistence` back, or remove `cache`, apply, and add it again"},
                {"StorageClassFixed",
                 "set `cache.storage.storageClassName` back; or, to start empty, remove `cache`, "
                 "apply, run kubectl -n $NS delete pvc -l $PODS, and add `cache` again"}}};
}

}  // namespace plan
