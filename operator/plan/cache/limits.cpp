#include "plan/cache/limits.h"

#include <algorithm>
#include <charconv>

#include "api/pod.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

using base::Json;
using namespace std::chrono_literals;

// The same shares as in redis.sh.
constexpr int64_t kClientsPercent = 15;
constexpr int64_t kValuePercent = 10;
// A restarted container has lost the limits.
constexpr auto kLimitsEvery = 30s;

std::vector<const Json*> unlimitedPods(const CacheSet& set, const Observed& observed) {
    auto out = podsOf(set, observed);
    std::erase_if(out, [](const Json* pod) {
        return !isOfFirstRelease(*pod) || base::at(*pod, "/metadata/deletionTimestamp") != nullptr;
    });
    return out;
}

std::string idOf(const Json& pod, const char* subject) {
    return std::string(kCacheTier) + "/" + base::textAt(pod, "/metadata/name") + "/" + subject;
}

// Sets of the first release have one login for everything.
PodRequest request(const CacheSet& set, const Json& pod, const char* subject,
                   const std::string& command) {
    return {.id = idOf(pod, subject),
            .address = base::textAt(pod, "/status/podIP"),
            .port = kRedisPort,
            .path = "",
            .method = "REDIS",
            .body = command + "\r\n",
            .login = Login{.user = "default", .purpose = set.type}};
}

// During a rollout, a pod may have less memory than the spec asks for.
int64_t memoryMiBOf(const CacheSet& set, const Json& pod) {
    const auto text = podVariable(pod, "MEMORY_MIB").value_or("");
    int64_t out = set.memoryMiB;
    std::from_chars(text.data(), text.data() + text.size(), out);
    return out;
}

}  // namespace

std::string limitCommand(int64_t memoryMiB) {
    const auto clients = std::to_string(memoryMiB * kClientsPercent / 100) + "mb";
    const auto value = std::to_string(memoryMiB * kValuePercent / 100) + "mb";
    return "CONFIG SET maxmemory-clients " + clients + " client-query-buffer-limit " + clients +
           " proto-max-bulk-len " + value + " client-output-buffer-limit \"normal " + clients +
           " 0 0 pubsub " + clients + " 8mb 60\"";
}

std::vector<PodRequest> limitPolls(const CacheSet& set, const Observed& observed) {
    std::vector<PodRequest> out;
    for (const auto* pod : unlimitedPods(set, observed)) {
        if (api::isReadyPod(*pod)) {
            out.push_back(request(set, *pod, "limits", "CONFIG GET maxmemory-clients"));
            out.back().every = kLimitsEvery;
        }
    }
    return out;
}

void addLimitCommands(const CacheSet& set, const Observed& observed, TierIntents& out) {
    for (const auto* pod : unlimitedPods(set, observed)) {
        auto answer = observed.answers.find(idOf(*pod, "limits"));
        if (answer != observed.answers.end() && answer->second.body.ends_with("\r\n0\r\n")) {
            out.commands.push_back(
                request(set, *pod, "set-limits", limitCommand(memoryMiBOf(set, *pod))));
        }
    }
}

}  // namespace plan
