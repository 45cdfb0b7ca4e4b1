#include "plan/queue/backlog.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <string_view>

#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/polls.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kClientPoll = "queue/clients";
// Those with the most come first, so that what has no room in the answer is idle.
constexpr const char* kClientPath =
    "/api/channels?page=1&page_size=500&sort=messages_unacknowledged&sort_reverse=true"
    "&columns=messages_unacknowledged,connection_details.peer_host";

// A queue takes about 420 bytes, and programs may declare any number of them.
constexpr size_t kMostBacklogBytes = size_t{2} << 20;

std::string backlogPollOf(const Json& broker) {
    return std::string(kBacklogPoll) + "/" + textAt(broker, "/metadata/name");
}

// In the line `rabbitmq_detailed_queue_messages{vhost="/",queue="orders"} 12`; the order of the
// labels is the broker's.
std::optional<int64_t> countIn(std::string_view line, std::string_view metric,
                               const std::string& queue) {
    size_t end = line.find("} ");
    if (!line.starts_with(metric) || end == std::string_view::npos ||
        line.substr(0, end).find("queue=\"" + queue + "\"") == std::string_view::npos) {
        return std::nullopt;
    }
    // Large numbers come as 1.0e6.
    return static_cast<int64_t>(std::strtod(std::string(line.substr(end + 2)).c_str(), nullptr));
}

std::optional<int64_t> metricIn(const PodAnswer& answer, const std::string& name,
                                const std::string& queue) {
    const auto metric = "rabbitmq_detailed_queue_" + name + "{";
    std::string_view text = answer.body;
    // A line without a line feed was cut off, perhaps within the number.
    for (size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        if (auto count = countIn(text.substr(0, end), metric, queue)) {
            return count;
        }
        text.remove_prefix(end + 1);
    }
    return std::nullopt;
}

const PodAnswer* answerTo(const Observed& observed, const std::string& poll) {
    auto answer = observed.answers.find(poll);
    bool good = answer != observed.answers.end() && answer->second.status == 200;
    return good ? &answer->second : nullptr;
}

std::map<std::string, int64_t> backlogByLeader(const Observed& observed, const std::string& queue) {
    std::map<std::string, int64_t> out;
    for (const auto* broker : runningBrokers(observed)) {
        const auto* answer = answerTo(observed, backlogPollOf(*broker));
        if (auto count = answer == nullptr ? std::nullopt : backlogIn(*answer, queue)) {
            out[textAt(*broker, "/metadata/name")] = *count;
        }
    }
    return out;
}

}  // namespace

std::string nameInBroker(const api::MessageQueue& queue) {
    return queue.brokerName.empty() ? queue.name : queue.brokerName;
}

std::string nameInBroker(const api::ScalableApp& app, const std::string& name) {
    if (app.queue) {
        for (const auto& queue : app.queue->queues) {
            if (queue.name == name) {
                return nameInBroker(queue);
            }
        }
    }
    return name;
}

std::string deadLettersOf(const api::MessageQueue& queue) {
    return nameInBroker(queue) + ".dead";
}

std::vector<const Json*> runningBrokers(const Observed& observed) {
    auto out = childrenOf(observed, kQueueTier);
    std::erase_if(out, [](const Json* child) {
        return textAt(*child, "/kind") != "Pod" || textAt(*child, "/status/phase") != "Running" ||
               textAt(*child, "/status/podIP").empty() ||
               // Its address may belong to another pod by now.
               base::at(*child, "/metadata/deletionTimestamp") != nullptr;
    });
    return out;
}

std::vector<const Json*> readyBrokers(const Observed& observed) {
    auto out = runningBrokers(observed);
    std::erase_if(out, [](const Json* broker) { return !api::isReadyPod(*broker); });
    return out;
}

const Json* brokerToPoll(const Observed& observed) {
    auto brokers = readyBrokers(observed);
    if (brokers.empty()) {
        return nullptr;
    }
    auto time = std::chrono::duration_cast<std::chrono::seconds>(observed.now.time_since_epoch());
    return brokers[static_cast<size_t>(time / kBrokerTurn) % brokers.size()];
}

PodRequest managementRequest(const Json& broker, const std::string& id, const std::string& path) {
    return {.id = id,
            .address = textAt(broker, "/status/podIP"),
            .port = kBrokerManagementPort,
            .path = path,
            .login = Login{.user = kOperatorUser, .purpose = kOperatorPurpose}};
}

PodRequest managementCommand(const Json& broker, const char* method, const std::string& path,
                             const Json& body) {
    auto out = managementRequest(broker, "queue" + path, path);
    out.method = method;
    out.body = base::dumpJson(body);
    return out;
}

std::string pathSegment(const std::string& name) {
    constexpr std::string_view kHex = "0123456789ABCDEF";
    std::string out;
    for (char c : name) {
        auto byte = static_cast<unsigned char>(c);
        bool plain = std::isalnum(byte) != 0 || c == '-' || c == '_' || c == '.';
        out += plain ? std::string{c} : std::string{'%', kHex[byte / 16], kHex[byte % 16]};
    }
    return out;
}

std::vector<PodRequest> managementPolls(std::vector<PodRequest> polls, bool settled) {
    constexpr std::chrono::seconds kEvery{30};
    for (auto& poll : polls) {
        poll.every = kEvery;
        poll.reusable = settled;
    }
    return polls;
}

std::optional<int64_t> backlogIn(const PodAnswer& answer, const std::string& queue) {
    return metricIn(answer, "messages", queue);
}

std::optional<int64_t> waitingIn(const PodAnswer& answer, const std::string& queue) {
    return metricIn(answer, "messages_ready", queue);
}

std::optional<int64_t> freeDiskMiBIn(const PodAnswer& answer) {
    constexpr std::string_view kMetric = "\nrabbitmq_detailed_disk_space_available_bytes ";
    constexpr double kMostBytes = 1e18;
    const size_t at = answer.body.find(kMetric);
    if (at == std::string::npos) {
        return std::nullopt;
    }
    // The value may be "unknown" or NaN, or be cut off.
    char* end = nullptr;
    const double bytes = std::strtod(answer.body.c_str() + at + kMetric.size(), &end);
    const bool valid = *end == '\n' && bytes >= 0 && bytes < kMostBytes;
    return valid ? std::optional(static_cast<int64_t>(bytes) >> 20) : std::nullopt;
}

bool isUnattendedIn(const PodAnswer& answer, const std::string& queue) {
    return metricIn(answer, "consumers", queue) == 0 &&
           metricIn(answer, "messages_unacked", queue) == 0 && backlogIn(answer, queue) > 0;
}

bool isUnattended(const Observed& observed, const std::string& queue) {
    return std::ranges::any_of(runningBrokers(observed), [&](const Json* broker) {
        const auto* answer = answerTo(observed, backlogPollOf(*broker));
        return answer != nullptr && isUnattendedIn(*answer, queue);
    });
}

std::vector<PodRequest> backlogPolls(const Observed& observed, std::chrono::milliseconds every,
                                     const Digest& digest) {
    std::vector<PodRequest> out;
    for (const auto* broker : runningBrokers(observed)) {
        out.push_back({.id = backlogPollOf(*broker),
                       .address = textAt(*broker, "/status/podIP"),
                       .port = kBrokerMetricsPort,
                       .path = std::string(kBacklogPath) + "&family=node_coarse_metrics",
                       .mostBytes = kMostBacklogBytes,
                       .every = every,
                       .digest = digest});
    }
    return out;
}

bool backlogIsCutOff(const Observed& observed) {
    auto brokers = runningBrokers(observed);
    return std::any_of(brokers.begin(), brokers.end(), [&](const Json* broker) {
        const auto* answer = answerTo(observed, backlogPollOf(*broker));
        return answer != nullptr && answer->tooLong;
    });
}

std::optional<int64_t> backlogOf(const Observed& observed, const std::string& queue) {
    std::optional<int64_t> out;
    // Of two that say they lead it one does no longer: the higher count stops no worker.
    for (const auto& [broker, count] : backlogByLeader(observed, queue)) {
        out = std::max(out.value_or(0), count);
    }
    return out;
}

std::string leaderOf(const Observed& observed, const std::string& queue) {
    auto leaders = backlogByLeader(observed, queue);
    return leaders.size() == 1 ? leaders.begin()->first : "";
}

bool brokersAreSilent(const Observed& observed, std::chrono::seconds time) {
    auto brokers = readyBrokers(observed);
    return !brokers.empty() && std::all_of(brokers.begin(), brokers.end(), [&](const Json* broker) {
        auto since = observed.silentSince.find(backlogPollOf(*broker));
        return since != observed.silentSince.end() && since->second + time <= observed.now;
    });
}

std::vector<PodRequest> clientPolls(const Observed& observed) {
    const auto* broker = brokerToPoll(observed);
    if (broker == nullptr) {
        return {};
    }
    auto poll = managementRequest(*broker, kClientPoll, kClientPath);
    // Only a scale-down reads the body, and its reconcile has just sent the poll again.
    poll.digest = ignoreBody;
    return {std::move(poll)};
}

std::optional<std::map<std::string, int64_t>> unacknowledgedByClient(const Observed& observed) {
    const auto* answer = answerTo(observed, kClientPoll);
    auto channels = base::parseJson(answer == nullptr ? "" : answer->body);
    if (!channels || base::at(*channels, "/items") == nullptr) {
        return std::nullopt;
    }
    std::map<std::string, int64_t> out;
    for (const auto& channel : base::arrayAt(*channels, "/items")) {
        out[textAt(channel, "/connection_details/peer_host")] +=
            base::intAt(channel, "/messages_unacknowledged").value_or(0);
    }
    return out;
}

}  // namespace plan
