#include "plan/queue/state.h"

#include <format>

#include "plan/common/children.h"
#include "plan/common/rollout.h"
#include "plan/queue/alarms.h"
#include "plan/queue/backlog.h"
#include "plan/queue/connections.h"
#include "plan/queue/fill.h"
#include "plan/queue/policies.h"
#include "plan/queue/queue.h"
#include "plan/queue/settings.h"
#include "plan/queue/topology.h"
#include "plan/silent_pods.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using api::ScalableApp;
using namespace std::chrono_literals;

constexpr auto kPollBrokersSoon = 2s;

// Without an answer what was known of the same spec stands.
bool isDeclared(const ScalableApp& app, const Topology& topology) {
    return topology.known || topology.problem ? topology.complete() : wasDeclared(app);
}

std::vector<SinglePoint> singlePoints(const ScalableApp& app,
                                      const std::vector<const base::Json*>& children) {
    if (app.queue->replicas == 1) {
        return {{kQueueTier, "the only broker",
                 "no message is published or delivered while it restarts or moves, and its disk "
                 "has the only copy; set `queue.replicas` to 3"}};
    }
    return sharedPlaces(kQueueTier, readyPodsOf(children));
}

// The queues whose backlog the status reports, each with the smallest count that it mentions.
using ReportedQueues = std::vector<std::pair<std::string, int64_t>>;

ReportedQueues reportedQueues(const ScalableApp& app) {
    constexpr int64_t kNotableBacklog = 100;
    ReportedQueues out;
    for (const auto& queue : app.queue->queues) {
        out.emplace_back(nameInBroker(queue), kNotableBacklog);
        out.emplace_back(deadLettersOf(queue), 1);
    }
    return out;
}

// Down to a power of ten, so that the status does not change with each message. 0 below `least`.
int64_t rounded(int64_t count, int64_t least) {
    int64_t step = least;
    while (step <= count / 10) {
        step *= 10;
    }
    return count < least ? 0 : step;
}

std::string backlogs(const ScalableApp& app, const Observed& observed) {
    std::string out;
    for (const auto& [queue, least] : reportedQueues(app)) {
        if (int64_t step = rounded(backlogOf(observed, queue).value_or(0), least); step > 0) {
            out += "; " + std::to_string(step) + " or more messages in " + queue;
        }
    }
    return out;
}

// What works, but worse than the spec suggests.
std::string warnings(const ScalableApp& app, const Observed& observed) {
    std::string out;
    if (int64_t memory = brokerMemoryMiB(app.queue->resources); memory < kAdvisedBrokerMiB) {
        out += "; " + std::to_string(memory) +
               " MiB of memory leave a broker little room: raise `queue.resources.limits.memory` "
               "to " +
               std::to_string(kAdvisedBrokerMiB) + "Mi";
    }
    auto series = oldestSeries(app, observed);
    if (auto timeout = series ? consumerTimeoutWarning(app, *series) : ""; !timeout.empty()) {
        out += "; " + timeout;
    }
    if (backlogIsCutOff(observed)) {
        out += "; the brokers have too many queues to report every backlog: delete unused queues";
    }
    return out;
}

}  // namespace

Digest backlogDigest(const ScalableApp& app, const Observed& observed) {
    return [queues = reportedQueues(app),
            fills = brokerFillDigest(app, observed)](const PodAnswer& answer) {
        std::string out = fills(answer);
        for (const auto& [queue, least] : queues) {
            auto count = backlogIn(answer, queue);
            out += (count ? std::to_string(rounded(*count, least)) : "-") + " ";
        }
        return out;
    };
}

TierState queueState(const ScalableApp& app, const Observed& observed) {
    auto children = childrenOf(observed, kQueueTier);
    auto workload = workloadOf(brokerName(app), children);
    const auto set = brokerSet(app);
    const auto view = observeSet(set, observed);
    auto topology = topologyOf(app, observed);
    bool declared = isDeclared(app, topology);
    int64_t wanted = app.queue->replicas;
    int64_t ready = countAt(workload.deployment, "/status/readyReplicas");

    TierState out;
    auto alarm = alarmOf(observed);
    bool delivers = 2 * ready > wanted && declared;
    out.serving = delivers && !alarm;
    out.backpressure = delivers && alarm;
    out.progress = countOf(ready, wanted) + backlogs(app, observed) + warnings(app, observed);
    out.doing = unfinished(workload, wanted, ready, wanted);
    if (out.doing.empty() && !declared) {
        out.doing = "DeclaringQueues";
    }
    out.settled = out.doing.empty() && !alarm;
    out.cause = topology.problem ? topology.problem : rootCause(workload);
    if (!out.cause) {
        out.cause = growthProblem(set, view, observed);
    }
    if (alarm && (!out.cause || out.cause->starting)) {
        out.cause = alarm;
    }
    const auto primary = leaderOf(observed, nameInBroker(app.queue->queues.front()));
    out.summary.queue =
        api::QueueStatus{.replicas = countAt(workload.deployment, "/status/replicas"),
                         .ready = ready,
                         .summary = std::format("{}/{}", ready, wanted),
                         .primary = primary};
    out.sets.push_back(setStatus(set, view, primary));
    out.singlePoints = singlePoints(app, children);
    out.endpoints = {{kQueueTier, "amqp://" + queueHost(app)}};
    if (!out.settled || primary.empty()) {
        out.pollEvery = kPollBrokersSoon;
    }
    if (!declared && ready > 1) {
        out.requeueAfter =
            kBrokerTurn;  // the broker that is polled now may answer only with errors
    }
    warnOfBrokerClients(app, observed, out.warnings);
    warnOfBrokerFills(app, observed, out.warnings);
    warnOfSilentPods(readyBrokers(observed), kBacklogPoll, observed, out);
    return out;
}

}  // namespace plan
