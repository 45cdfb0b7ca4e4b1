#include "plan/cache/pods.h"

#include <algorithm>
#include <array>
#include <map>

#include "base/quantity.h"
#include "plan/cache/clients.h"
#include "plan/cache/embedded.h"
#include "plan/cache/job_safety.h"
#include "plan/common/exporter.h"
#include "plan/common/names.h"
#include "plan/default_images.h"
#include "plan/pod/pod_template.h"
#include "plan/pod/user_ids.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr const char* kScripts = "/etc/scalableapp";
constexpr int64_t kUser = 999;  // "redis" of the image
// Above what a primary takes to hand over (stop.sh).
constexpr int64_t kGraceSeconds = 40;

struct File {
    const char* name;
    std::string_view text;
};

std::vector<File> filesOf(const CacheSet& set) {
    std::vector<File> out{{"common.sh", kCacheCommonSh}, {"redis.sh", kCacheRedisSh},
                          {"logins.sh", kCacheLoginsSh}, {"follow.sh", kCacheFollowSh},
                          {"repair.sh", kCacheRepairSh}, {"redis.conf", kCacheRedisConf}};
    if (set.members > 1) {
        out.insert(out.end(), {{"join.sh", kCacheJoinSh},
                               {"stop.sh", kCacheStopSh},
                               {"sentinel.sh", kCacheSentinelSh},
                               {"links.sh", kCacheLinksSh},
                               {"haproxy.cfg", kCacheHaproxyCfg}});
    }
    return out;
}

std::string annotationOfFile(const File& file) {
    return std::string("scalableapp.dev/") + file.name;
}

Json scriptsVolume(const std::vector<File>& files) {
    auto items = Json::array();
    for (const auto& file : files) {
        items.push_back(annotationFile(file.name, annotationOfFile(file)));
    }
    return {{"name", "scripts"}, {"downwardAPI", {{"items", items}}}};
}

// As Redis writes it: "AllKeysLRU" is allkeys-lru.
std::string evictionOf(const CacheSet& set) {
    static const std::map<std::string, const char*> kNames{
        {"NoEviction", "noeviction"},          {"AllKeysLRU", "allkeys-lru"},
        {"AllKeysLFU", "allkeys-lfu"},         {"AllKeysRandom", "allkeys-random"},
        {"VolatileLRU", "volatile-lru"},       {"VolatileLFU", "volatile-lfu"},
        {"VolatileRandom", "volatile-random"}, {"VolatileTTL", "volatile-ttl"}};
    return kNames.at(set.eviction);
}

Json variable(const std::string& name, const std::string& value) {
    return {{"name", name}, {"value", value}};
}

Json secretVariable(const char* name, const std::string& secret, const char* key) {
    return {{"name", name}, {"valueFrom", {{"secretKeyRef", {{"name", secret}, {"key", key}}}}}};
}

// What all containers of the pod know. The first is looked up again: see addressesOf.
Json environment(const ScalableApp& app, const CacheSet& set,
                 const std::vector<std::string>& addresses) {
    std::string members;
    for (const auto& address : addresses) {
        members += (members.empty() ? "" : " ") + address;
    }
    Json out = Json::array({variable("MEMBERS", members)});
    for (size_t i = 0; i < addresses.size(); ++i) {
        out.push_back(variable("MEMBER" + std::to_string(i), addresses[i]));
    }
    out.push_back(variable("SET", setName(app, set)));
    out.push_back(
        {{"name", "POD"},
         {"valueFrom", {{"fieldRef", {{"apiVersion", "v1"}, {"fieldPath", "metadata.name"}}}}}});
    return out;
}

// For Redis and Sentinel.
Json serverEnvironment(const ScalableApp& app, const CacheSet& set, Json env, bool separateLogins) {
    env.push_back(secretVariable("REDISCLI_AUTH", set.secret, "password"));
    env.push_back(variable("FAILOVER_SECONDS", std::to_string(app.cache->failoverAfterSeconds)));
    if (separateLogins) {
        env.push_back(secretVariable("ADMIN_PASSWORD", loginsSecret(set), "admin"));
        env.push_back(secretVariable("REPLICATION_PASSWORD", loginsSecret(set), "replication"));
        env.push_back(secretVariable("SENTINEL_PASSWORD", loginsSecret(set), "sentinel"));
    }
    return env;
}

// As lines of redis.conf, sorted so that reordering the list restarts nothing.
std::string parametersOf(const api::Cache& cache) {
    std::map<std::string, std::string> sorted;
    for (const auto& parameter : cache.parameters) {
        sorted[parameter.name] = parameter.value;
    }
    std::string out;
    for (const auto& [name, value] : sorted) {
        out.append(name).append(" ").append(value).append("\n");
    }
    return out;
}

Json port(const char* name, int64_t number) {
    return {{"name", name}, {"containerPort", number}, {"protocol", "TCP"}};
}

// Each CPU limit covers all threads that the container can keep busy, so none is throttled.
Json resources(const char* cpu, const char* cpuLimit, int64_t requestMiB, int64_t limitMiB) {
    auto memory = [](int64_t mebibytes) {
        return base::Quantity::parse(std::to_string(mebibytes) + "Mi")->str();
    };
    return {{"requests", {{"cpu", cpu}, {"memory", memory(requestMiB)}}},
            {"limits", {{"cpu", cpuLimit}, {"memory", memory(limitMiB)}}}};
}

Json container(const char* name, const std::string& image, Json env) {
    return {{"name", name},
            {"image", image},
            {"env", std::move(env)},
            {"volumeMounts",
             Json::array({{{"name", "scripts"}, {"mountPath", kScripts}, {"readOnly", true}},
                          {{"name", "data"}, {"mountPath", "/data"}}})},
            {"securityContext", lockedContainer()}};
}

Json serverContainer(const char* name, const ScalableApp& app, const Json& env) {
    Json out = container(name, app.cache->image, env);
    out["volumeMounts"].push_back(
        {{"name", "binding"}, {"mountPath", "/bindings/cache"}, {"readOnly", true}});
    return out;
}

Json runs(const char* script) {
    return {"/bin/sh", std::string(kScripts) + "/" + script};
}

Json redis(const ScalableApp& app, const CacheSet& set, const Json& env) {
    Json out = serverContainer("redis", app, env);
    out["env"].push_back(variable("MEMORY_MIB", std::to_string(set.memoryMiB)));
    out["env"].push_back(variable("EVICTION", evictionOf(set)));
    out["env"].push_back(variable("APPEND_ONLY", set.persistent ? "yes" : "no"));
    if (!app.cache->parameters.empty()) {
        out["env"].push_back(variable("PARAMETERS", parametersOf(*app.cache)));
    }
    out["command"] = runs("redis.sh");
    out["ports"] = Json::array({port("redis", kRedisPort)});
    out["resources"] = resources("100m", "2", set.memoryMiB, set.memoryMiB);  // with a forked child
    Json ready{{"periodSeconds", 2}, {"timeoutSeconds", 2}, {"failureThreshold", 3}};
    if (set.members > 1) {
        ready["httpGet"] = {{"path", "/ready"}, {"port", kMembersPort}, {"scheme", "HTTP"}};
        out["lifecycle"] = {{"preStop", {{"exec", {{"command", runs("stop.sh")}}}}}};
    } else {
        // Not with the application's password, which a rotation changes under the container.
        // A full Redis refuses the probe, but still serves its clients.
        const char* ping =
            "REDISCLI_AUTH=${ADMIN_PASSWORD:-$REDISCLI_AUTH} redis-cli "
            "${ADMIN_PASSWORD:+--user admin} ping 2>&1 | grep -qE 'PONG|max number of clients'";
        ready["exec"] = {{"command", {"/bin/sh", "-c", ping}}};
        // Each exec probe costs the container runtime tens of milliseconds of CPU time.
        ready.update({{"periodSeconds", 5}, {"timeoutSeconds", 5}, {"failureThreshold", 2}});
    }
    out["readinessProbe"] = std::move(ready);
    return out;
}

// It votes and elects. Starved for 2 s it would trust its clock no more and do nothing for 30.
Json sentinel(const ScalableApp& app, const Json& env) {
    Json out = serverContainer("sentinel", app, env);
    out["command"] = runs("sentinel.sh");
    out["ports"] = Json::array({port("sentinel", kSentinelPort)});
    out["resources"] = resources("100m", "1", 16, 64);
    out["livenessProbe"] = {{"tcpSocket", {{"port", "sentinel"}}},
                            {"periodSeconds", 20},
                            {"timeoutSeconds", 5},
                            {"failureThreshold", 6}};
    return out;
}

// A login that may run INFO, and that a rotation does not change.
Json infoLogin(const CacheSet& set, bool separateLogins, const char* user, const char* password) {
    return Json::array({variable(user, separateLogins ? "replication" : "default"),
                        separateLogins ? secretVariable(password, loginsSecret(set), "replication")
                                       : secretVariable(password, set.secret, "password")});
}

Json proxy(const ScalableApp& app, const CacheSet& set, const Json& env, bool separateLogins) {
    Json out = container("proxy", proxyImage(app), env);
    for (const auto& one : infoLogin(set, separateLogins, "CHECK_USER", "CHECK_PASSWORD")) {
        out["env"].push_back(one);
    }
    out["env"].push_back(variable(
        "CHECK_TIMEOUT", std::to_string(app.cache->failoverAfterSeconds * 1000 / 3) + "ms"));
    out["command"] = {"haproxy", "-db", "-f", std::string(kScripts) + "/haproxy.cfg"};
    out["ports"] = Json::array({port("primary", kPrimaryPort), port("replica", kReplicaPort),
                                port("members", kMembersPort)});
    out["resources"] = resources("50m", "1", 32, redisProxyMiB(set.memoryMiB));
    out["lifecycle"] = {{"preStop", {{"sleep", {{"seconds", 3}}}}}};
    return out;
}

}  // namespace

base::Result<Json> cachePod(const ScalableApp& app, const CacheSet& set,
                            const std::vector<std::string>& addresses, const Observed& observed) {
    const bool separateLogins = hasSeparateLogins(set, observed);
    auto files = filesOf(set);
    auto env = environment(app, set, addresses);
    auto serverEnv = serverEnvironment(app, set, env, separateLogins);
    Json labels = labelsFor(app, kCacheTier);
    Json selector = selectorFor(app, kCacheTier);
    labels[kSetLabel] = set.type;
    selector[kSetLabel] = set.type;
    Json binding{{"name", "binding"}, {"secret", {{"secretName", set.secret}}}};
    Json out = proxyPod({.labels = labels,
                         .selector = selector,
                         .user = kUser,
                         .graceSeconds = kGraceSeconds,
                         .container = redis(app, set, serverEnv),
                         .volumes = Json::array({scriptsVolume(files), std::move(binding)})});
    out["spec"]["securityContext"].update(
        {{"fsGroup", kUser}, {"fsGroupChangePolicy", "OnRootMismatch"}});
    if (set.members > 1) {
        out["spec"]["containers"].push_back(sentinel(app, serverEnv));
        // Only then is the kernel known to have IPv6.
        if (!addresses.empty() && addresses.front().find(':') != std::string::npos) {
            env.push_back(variable("PROXY_ADDRESS", "::"));
        }
        out["spec"]["containers"].push_back(proxy(app, set, env, separateLogins));
    }
    if (app.monitoring.exporters) {
        out["spec"]["containers"].push_back(exporterContainer(
            "redis", newestBundleImage(observed),
            {.env = infoLogin(set, separateLogins, "REDIS_USER", "REDIS_PASSWORD")}));
    }
    if (!set.persistent || set.lacksVolumes) {
        out["spec"]["volumes"].push_back({{"name", "data"}, {"emptyDir", Json::object()}});
    }
    adaptUserIds(app, out, observeSet(memberSetOf(set), observed));
    auto done = withOverrides(std::move(out), app.cache->overrides, labels);
    if (done) {
        setRedisClientLimits(set, *done);
        for (const auto& file : files) {
            (*done)["metadata"]["annotations"][annotationOfFile(file)] = file.text;
        }
    }
    return done;
}

Json cachePodInputs(const ScalableApp& app, const CacheSet& set,
                    const std::vector<std::string>& addresses, const Observed& observed) {
    const auto& cache = *app.cache;
    Json out = templateInputs(cache.image, {}, cache.overrides);
    out[kImageIsDefault] = imageIsDefaultInput(app, "cache", hasDefaultImage(app, "cache"));
    out["members"] = addresses;
    out["memoryMiB"] = set.memoryMiB;
    // 0.8 ignored job lists. Its sets keep their input, so that they restart in turn (job_safety.h).
    const auto* there = statefulSetOf(set, observed);
    out["eviction"] = set.holdsJobs && there != nullptr && predatesJobSafety(*there)
                          ? plainEvictionOf(cache)
                          : set.eviction;
    out["parameters"] = parametersOf(cache);
    out["failoverAfterSeconds"] = cache.failoverAfterSeconds;
    if (set.members > 1) {
        out["proxyImage"] = proxyImage(app);
    }
    addExporterInput(app, out);
    addDeclaredInputs(app, api::kCachePods, out);
    return out;
}

}  // namespace plan
