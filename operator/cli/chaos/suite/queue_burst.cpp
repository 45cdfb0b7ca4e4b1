#include "cli/chaos/suite/queue_burst.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "cli/chaos/suite/common_spec.h"

namespace cli::suite {
namespace {

using base::Json;

// The time allowed for clearing the backlog if the workers' spec does not state their speed.
constexpr int64_t kDefaultDrainSeconds = 300;

std::vector<std::string> queuesWithWorkers(const Subject& subject) {
    std::vector<std::string> names;
    for (const auto& worker : subject.app.workers) {
        if (!worker.queue.empty() && !std::ranges::contains(names, worker.queue)) {
            names.push_back(worker.queue);
        }
    }
    return names;
}

// Returns how long the workers may take for `messages`, from their `scaling` and startup time.
int64_t drainSeconds(const Subject& subject, const std::string& queue, int64_t messages) {
    for (const auto& worker : subject.app.workers) {
        if (worker.queue == queue && worker.followsBacklog()) {
            const auto& scaling = worker.scaling;
            const auto perRound =
                std::max<int64_t>(1, scaling.maxReplicas * scaling.messagesPerWorker);
            const auto rounds = (messages + perRound - 1) / perRound;
            return std::min(rounds * scaling.drainTargetSeconds + worker.health.startupSeconds +
                                kSchedulingSeconds,
                            kMaxRecoverySeconds);
        }
    }
    return kDefaultDrainSeconds;
}

// `queues` must not be empty.
Experiment queueBurstExperiment(const Subject& subject, const Load& load,
                                const std::vector<std::string>& queues) {
    Experiment out{.name = "queue-burst",
                   .action = "publish " + std::to_string(load.burstMessages) + " messages at once",
                   .spec = {}};
    if (load.burstBody.empty()) {
        out.skip = Skip{"NoBurstBody",
                        "the application's workers would process the messages: pass --burst-body "
                        "with a message that is safe to process many times"};
        return out;
    }
    if (load.burstQueue.empty() && queues.size() > 1) {
        out.skip =
            Skip{"NoBurstQueue", "several queues have workers: pass --burst-queue with one of " +
                                     base::join(queues, ", ")};
        return out;
    }
    const auto& queue = load.burstQueue.empty() ? queues.front() : load.burstQueue;
    const auto seconds = drainSeconds(subject, queue, load.burstMessages);
    const Json burst{{"queue", queue}, {"messages", load.burstMessages}, {"body", load.burstBody}};
    out.action += " to queue " + queue;
    out.spec = commonSpec(subject, load, {{"tier", "Web"}},
                          {{"type", "QueueBurst"}, {"burst", burst}, {"durationSeconds", seconds}},
                          seconds);
    out.spec["expectations"]["backlogClearedSeconds"] = seconds;
    out.spec["expectations"]["webErrorPercent"] = kErrorPercent;
    return out;
}

}  // namespace

void addQueueBurst(const Subject& subject, const Load& load, std::vector<Experiment>& out) {
    if (const auto queues = queuesWithWorkers(subject); !queues.empty()) {
        out.push_back(queueBurstExperiment(subject, load, queues));
    }
}

base::Status checkBurst(const Subject& subject, const Load& load) {
    if (load.burstBody.empty()) {
        return {};
    }
    if (load.burstBody.size() > api::kMaxBurstBodyLength) {
        return base::fail("--burst-body has " + std::to_string(load.burstBody.size()) +
                          " bytes: use at most " + std::to_string(api::kMaxBurstBodyLength));
    }
    const auto queues = queuesWithWorkers(subject);
    if (queues.empty()) {
        return base::fail(
            "--burst-body: no worker of this application consumes a queue: leave it out");
    }
    if (!load.burstQueue.empty() && std::ranges::find(queues, load.burstQueue) == queues.end()) {
        return base::fail("--burst-queue \"" + base::oneLine(load.burstQueue) +
                          "\" is not a queue with workers: choose from " +
                          base::join(queues, ", "));
    }
    return {};
}

}  // namespace cli::suite
