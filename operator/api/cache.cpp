#include "api/cache.h"

#include <algorithm>
#include <regex>

namespace api {
namespace {

// Redis does not start with a value that it does not accept, so each one is checked here.
struct ParameterGroup {
    std::vector<std::string> names;
    std::string pattern;
    std::string values;  // the pattern in words
};

// An allow-list: the other settings belong to the operator, or can run code or break replication.
const std::vector<ParameterGroup>& parameterGroups() {
    static const std::vector<ParameterGroup> kGroups{
        {{"notify-keyspace-events"},
         "^[KEAg$lshzxetmdn]+$",
         "made of the letters KEAg$lshzxetmdn, for example `Ex`"},
        {{"appendfsync"}, "^(always|everysec|no)$", "`always`, `everysec` or `\"no\"`"},
        {{"loglevel"}, "^(verbose|notice|warning)$", "`verbose`, `notice` or `warning`"},
        {{"active-expire-effort", "maxmemory-samples"}, "^([1-9]|10)$", "a number from 1 to 10"},
        {{"lazyfree-lazy-eviction", "lazyfree-lazy-expire", "lazyfree-lazy-server-del",
          "lazyfree-lazy-user-del", "lazyfree-lazy-user-flush"},
         "^(yes|no)$",
         "`\"yes\"` or `\"no\"`"},
        {{"hash-max-listpack-entries", "hash-max-listpack-value", "hz", "latency-monitor-threshold",
          "lfu-decay-time", "lfu-log-factor", "list-compress-depth", "set-max-intset-entries",
          "slowlog-log-slower-than", "slowlog-max-len", "stream-node-max-bytes",
          "stream-node-max-entries", "tcp-keepalive", "timeout", "zset-max-listpack-entries",
          "zset-max-listpack-value"},
         "^(0|[1-9][0-9]{0,8})$",
         "a whole number of at most 9 digits, without a unit"}};
    return kGroups;
}

std::vector<std::string> parameterNames() {
    std::vector<std::string> out;
    for (const auto& group : parameterGroups()) {
        out.insert(out.end(), group.names.begin(), group.names.end());
    }
    std::sort(out.begin(), out.end());
    return out;
}

void checkValue(Fields& item, const NameValue& parameter, const ParameterGroup& group) {
    std::string names;
    for (const auto& name : group.names) {
        names += (names.empty() ? "'" : ", '") + name + "'";
    }
    bool applies = std::count(group.names.begin(), group.names.end(), parameter.name) > 0;
    std::string rule =
        "!(self.name in [" + names + "]) || self.value.matches('" + group.pattern + "')";
    item.rule(!applies || std::regex_match(parameter.value, std::regex(group.pattern)),
              "`value` of this setting must be " + group.values, {rule.c_str()});
}

void readCacheParameters(Fields& cache, std::vector<NameValue>& out) {
    cache.list("parameters", out, {.most = 32, .key = "name"},
               "Redis settings. A change restarts the members one at a time. Memory, eviction, "
               "persistence and failover have their own fields; the operator manages replication, "
               "ports and credentials.",
               [&](Fields& item, NameValue& parameter) {
                   item.require("name",
                                "name a Redis setting, for example `notify-keyspace-events`");
                   item.oneOf("name", parameter.name, parameterNames(), "Name of the setting.");
                   item.requiredText("value", parameter.value, {1, 32}, "give its value",
                                     "Value of the setting, as in redis.conf.");
                   for (const auto& group : parameterGroups()) {
                       checkValue(item, parameter, group);
                   }
               });
}

// Unlike readStorage, this has no default size and lets a class be added later: a cache may run
// without volumes for a long time before it gets a persistent set.
void readVolumes(Fields& cache, Storage& out) {
    cache.object("storage", "The PVC of each member of a persistent set.", [&](Fields& from) {
        std::optional<int64_t> size;
        from.integer("sizeGiB", size, 1, 65536,
                     "Size of the PVC, in GiB. Redis needs three times `memoryMiB`, so the PVC is "
                     "never smaller than that. PVCs are expanded if the StorageClass allows it, "
                     "and never shrink.");
        out.sizeGiB = size.value_or(0);
        from.text("storageClassName", out.storageClassName, {.most = 253},
                  "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be "
                  "changed while the set exists.");
    });
}

}  // namespace

void readCache(Fields& spec, std::optional<Cache>& out) {
    spec.object(
        "cache", out,
        "Redis, for cached data and user sessions. The application's pods receive its address and "
        "credentials as CACHE_URL and SESSION_URL, and under /bindings/cache and "
        "/bindings/sessions.",
        [&](Fields& from, Cache& cache) {
            std::string engine = "Redis";
            from[kImmediate].oneOf("engine", engine, {"Redis"}, "Cache engine.");
            from[frozen(restarting(kCachePods))].text(
                "image", cache.image, {1, 512},
                "Container image with Redis 7 or later and a shell.");
            from[frozen(restarting(kCachePods))].oneOf(
                "purpose", cache.purpose,
                {{"Cache", CachePurpose::Cache},
                 {"Session", CachePurpose::Session},
                 {"CacheAndSession", CachePurpose::CacheAndSession}},
                "Kind of data stored, which determines safe defaults for eviction and "
                "persistence. Sessions are stored on separate members.");
            from[frozen(restarting(kCachePods))].boolean(
                "highlyAvailable", cache.highlyAvailable,
                "If true, runs three members with Sentinel, and a replica takes over when "
                "the primary fails. If false, runs a single member.");
            from[frozen(restarting(kCachePods))].integer(
                "memoryMiB", cache.memoryMiB, 64, 262144,
                "Memory of each member, in MiB. Data may use 60% of it.");
            from[frozen(restarting(kCachePods))].oneOf(
                "evictionPolicy", cache.evictionPolicy,
                {"NoEviction", "AllKeysLRU", "AllKeysLFU", "AllKeysRandom", "VolatileLRU",
                 "VolatileLFU", "VolatileRandom", "VolatileTTL"},
                "Redis eviction policy, applied when memory is full. Defaults to "
                "`AllKeysLRU` for a cache, and to `NoEviction` for sessions or a worker's "
                "`redis.lists`.");
            from[kImmediate].integer(
                "ttlSeconds", cache.ttlSeconds, 1, 31536000,
                "Time to live of cache entries, in seconds. Passed to the application as "
                "CACHE_TTL_SECONDS; Redis does not enforce it.");
            from[frozen(restarting(kCachePods))].oneOf(
                "persistence", cache.persistence,
                {{"None", CachePersistence::None}, {"AppendOnly", CachePersistence::AppendOnly}},
                "Whether data is written to a volume and survives the loss of all members. "
                "Defaults to `None` for a cache, and to `AppendOnly` for sessions or a "
                "worker's "
                "`redis.lists`.");
            from[frozen(restarting(kCachePods))].integer(
                "failoverAfterSeconds", cache.failoverAfterSeconds, 3, 60,
                "How long the primary may be unresponsive before Sentinel replaces it, in "
                "seconds. A script or command that runs longer causes a failover; a "
                "higher value makes the outage after a crash longer.");
            readVolumes(from[kImmediate], cache.storage);
            readCacheParameters(from[frozen(restarting(kCachePods))], cache.parameters);
            readOverrides(from[frozen(restarting(kCachePods))], cache.overrides,
                          "Additional settings for the Redis pods. Their containers are \"redis\", "
                          "\"sentinel\" and \"proxy\".");
            from.rule(cache.purpose != CachePurpose::Session || cache.evictionPolicy.empty() ||
                          cache.evictionPolicy == "NoEviction",
                      "`evictionPolicy` must be `NoEviction`, or be left out, with `purpose: "
                      "Session`: any other policy logs users out when memory is short",
                      {"self.purpose != 'Session' || !has(self.evictionPolicy) || "
                       "self.evictionPolicy == 'NoEviction'"});
        });
}

}  // namespace api
