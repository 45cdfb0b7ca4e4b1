#include "plan/cache/clients.h"

#include <algorithm>
#include <string>

#include "plan/cache/writes.h"
#include "plan/common/memory_limit.h"
#include "plan/common/polls.h"

namespace plan {
namespace {

constexpr int64_t kRedisProxies = 3;
// redis.sh lets client buffers use 15 % of Redis's memory, which is 153 KiB of each MiB. A client
// needs 22 KiB, so 6 clients fit.
constexpr int64_t kRedisClientsPerMiB = 6;
// The default client limit of a proxy, and the memory for it. Each client needs two buffers.
constexpr int64_t kUsualProxyClients = 4000;
constexpr int64_t kUsualRedisProxyMiB = 256;

int64_t clientsOfRedisProxy(int64_t proxyMiB) {
    return std::clamp(proxyMiB * kUsualProxyClients / kUsualRedisProxyMiB, kUsualProxyClients,
                      kMostRedisClients / kRedisProxies);
}

void addNumberVariable(const char* name, int64_t value, base::Json& container) {
    container["env"].push_back({{"name", name}, {"value", std::to_string(value)}});
}

std::string redisClientsFinding(const CacheSet& set, const Observed& observed) {
    for (const auto& [pod, answer] : answersTo(observed, writePollOf(set))) {
        if (redisIsNearClientLimit(*answer, set.memoryMiB)) {
            return pod +
                   " has 80 % or more of the clients that it has room for, and may refuse or "
                   "disconnect some";
        }
    }
    for (int64_t i = 0; i < set.members; ++i) {
        const auto pod = memberName(set, i);
        const auto answers = answersTo(observed, std::string(kCacheTier) + "/" + pod);
        const auto body =
            base::parseJson(answers.contains("members") ? answers.at("members")->body : "");
        if (body && base::intAt(*body, "/nearlyFull").value_or(0) > 0) {
            return "the proxy of " + pod + " has 80 % or more of the clients that it admits";
        }
    }
    return "";
}

}  // namespace

int64_t redisClientRoom(int64_t memoryMiB) {
    return std::min(memoryMiB * kRedisClientsPerMiB, kMostRedisClients);
}

int64_t redisSafeMiB() {
    return kRedisProxies * kUsualProxyClients / kRedisClientsPerMiB;
}

int64_t redisProxyMiB(int64_t memoryMiB) {
    return std::max(kUsualRedisProxyMiB, redisClientRoom(memoryMiB) / kRedisProxies *
                                             kUsualRedisProxyMiB / kUsualProxyClients);
}

void setRedisClientLimits(const CacheSet& set, base::Json& pod) {
    constexpr int64_t kForProbes = 100;
    // The connections that bypass the proxies: health checks, replicas, the operator, and clients
    // that find the primary through Sentinel.
    constexpr int64_t kDirectClients = 3000;
    const int64_t defaultMiB = redisProxyMiB(set.memoryMiB);
    const int64_t clients =
        clientsOfRedisProxy(containerMemoryMiB(pod, "proxy").value_or(defaultMiB));
    for (auto& container : pod["spec"]["containers"]) {
        const auto name = base::textAt(container, "/name");
        if (name == "redis") {
            addNumberVariable("MAX_CLIENTS", kRedisProxies * clients + kDirectClients, container);
        } else if (name == "proxy" && set.members > 1) {
            addNumberVariable("PROXY_CLIENTS", clients, container);
            addNumberVariable("PROXY_CONNECTIONS", clients + kForProbes, container);
        }
    }
}

bool redisIsNearClientLimit(const PodAnswer& answer, int64_t memoryMiB) {
    constexpr int kRefused = 503;
    const int64_t room =
        std::min(redisClientRoom(memoryMiB), infoNumber(answer.body, "maxclients:"));
    return answer.status == kRefused ||
           (room > 0 && infoNumber(answer.body, "connected_clients:") >= nearlyFullAt(room));
}

void warnOfRedisClients(const CacheSet& set, const Observed& observed, std::vector<Warning>& out) {
    if (const auto finding = redisClientsFinding(set, observed); !finding.empty()) {
        const bool canGrow = redisClientRoom(set.memoryMiB) < kMostRedisClients;
        out.push_back({.reason = "CacheClientsNearLimit",
                       .message = finding + ": use smaller connection pools" +
                                  (canGrow ? ", or raise `cache.memoryMiB`, which is " +
                                                 std::to_string(set.memoryMiB)
                                           : "")});
    }
}

}  // namespace plan
