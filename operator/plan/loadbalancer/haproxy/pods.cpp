#include "plan/loadbalancer/haproxy/pods.h"

#include <algorithm>
#include <vector>

#include "api/object.h"
#include "plan/common/children.h"
#include "plan/common/filled.h"
#include "plan/common/web_groups.h"
#include "plan/loadbalancer/haproxy/canary.h"
#include "plan/loadbalancer/haproxy/embedded.h"
#include "plan/loadbalancer/haproxy/outcomes.h"
#include "plan/pod/web_pods.h"
#include "plan/release/candidate.h"

namespace plan {
namespace {

using base::Json;

// How long what is told of a newcomer holds: longer than names are kept anywhere.
constexpr int64_t kNewSeconds = 120;
constexpr size_t kMostLines = 64;
constexpr int64_t kMostNewcomers = 64;

struct WebPod {
    std::string pool;
    std::string address;
    int64_t port = 0;
    int64_t since = 0;    // ready since, or minus the time when it is to be gone
    int64_t started = 0;  // when a container last started
};

int64_t webPortOf(const Json& pod) {
    for (const auto& container : base::arrayAt(pod, "/spec/containers")) {
        for (const auto& port : base::arrayAt(container, "/ports")) {
            if (port.value("name", "") == kWebPort) {
                return base::intAt(port, "/containerPort").value_or(0);
            }
        }
    }
    return 0;
}

// Since 1970; 0: no time.
int64_t secondsOf(const std::string& text) {
    base::WallTime time;
    if (!base::parseTime(text, time)) {
        return 0;
    }
    return std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count();
}

// 0: it is not ready.
int64_t readySince(const Json& pod) {
    return api::hasCondition(pod, "Ready")
               ? secondsOf(base::textAt(*api::conditionOf(pod, "Ready"), "/lastTransitionTime"))
               : 0;
}

int64_t lastContainerStart(const Json& pod) {
    int64_t out = 0;
    for (const char* list : {"/status/initContainerStatuses", "/status/containerStatuses"}) {
        for (const auto& container : base::arrayAt(pod, list)) {
            out = std::max(out, secondsOf(base::textAt(container, "/state/running/startedAt")));
        }
    }
    return out;
}

std::vector<WebPod> podsToTell(const Observed& observed) {
    std::vector<WebPod> out;
    auto children = childrenOf(observed, kWebTier);
    const auto canaries = childrenOf(observed, kCanaryTier);
    children.insert(children.end(), canaries.begin(), canaries.end());
    for (const auto* child : children) {
        auto address = base::stringAt(*child, "/status/podIP").value_or("");
        if (base::stringAt(*child, "/kind") != "Pod" || address.empty()) {
            continue;
        }
        int64_t goneAt = secondsOf(base::textAt(*child, "/metadata/deletionTimestamp"));
        WebPod pod{
            .pool = tierOf(*child) == kCanaryTier ? kCanaryBackend : poolName(zoneOf(*child)),
            .address = address,
            .port = webPortOf(*child),
            .since = goneAt > 0 ? -goneAt : readySince(*child),
            .started = lastContainerStart(*child)};
        if (pod.port > 0 && pod.since != 0) {
            out.push_back(std::move(pod));
        }
    }
    return out;
}

std::string lineOf(const WebPod& pod) {
    return pod.pool + " " + pod.address + " " + std::to_string(pod.port) + " " +
           std::to_string(pod.since) + "\n";
}

std::string startLineOf(const WebPod& pod) {
    if (pod.started == 0) {
        return "";
    }
    return "started " + pod.address + ":" + std::to_string(pod.port) + " " +
           std::to_string(pod.started) + "\n";
}

}  // namespace

std::string poolName(const std::string& zone) {
    return zone.empty() ? "web" : "zone-" + zone;
}

std::string podsText(const Observed& observed) {
    auto pods = podsToTell(observed);
    int64_t newest = 0;
    for (const auto& pod : pods) {
        newest = std::max(newest, pod.since);
    }
    std::sort(pods.begin(), pods.end(), [](const WebPod& a, const WebPod& b) {
        return a.since != b.since ? a.since > b.since : a.address < b.address;
    });
    std::string came;
    std::string going;
    size_t told = 0;
    for (const auto& pod : pods) {
        if (pod.since < 0) {
            going += lineOf(pod);
        } else if (told < kMostLines) {
            ++told;
            // Beside the newest, not beside now: what is told changes only when pods do.
            came += (pod.since >= newest - kNewSeconds ? lineOf(pod) : "") + startLineOf(pod);
        }
    }
    return came + going;
}

// The colon stands in no other server's name.
std::string newcomerServers(const std::string& pool, int64_t slots) {
    std::string out;
    for (int64_t i = 1; i <= std::min(slots, kMostNewcomers); ++i) {
        out += "    server " + pool + ":" + std::to_string(i) + " 127.0.0.1:1 disabled\n";
    }
    return out;
}

std::string podsScript() {
    return filled(kLoadbalancerHaproxyPodsLua,
                  {{"file", kPodsFile}, {"newSeconds", std::to_string(kNewSeconds)}}) +
           std::string(kLoadbalancerHaproxyOutliersLua) +
           std::string(kLoadbalancerHaproxyOverloadLua) + homeCheckScript() +
           std::string(kLoadbalancerHaproxyWarmUpLua) +
           std::string(kLoadbalancerHaproxyTakeoverLua);
}

}  // namespace plan
