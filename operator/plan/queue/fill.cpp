#include "plan/queue/fill.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "plan/common/fill.h"
#include "plan/common/polls.h"
#include "plan/queue/backlog.h"
#include "plan/queue/sets.h"
#include "plan/queue/settings.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

// A limit on the total number of waiting messages in a group of queues.
struct QueueRoom {
    std::vector<std::string> queues;  // the queues' names in RabbitMQ
    int64_t messages = 0;
    std::string message;
};

// Estimates how many waiting messages fit in a broker's memory. A quorum queue's index needs about
// 1 MiB for 30,000 messages. The index may use only 1/16 of the memory: garbage collection can
// double its size, and an idle broker is already over halfway to its memory alarm. The broker's
// measured memory use cannot replace this estimate, as it varies with RabbitMQ's write-ahead log.
int64_t messagesInBrokerMemory(const api::Queue& queue) {
    constexpr int64_t kMessagesPerMiB = 30'000;
    constexpr int64_t kShareOfMemory = 16;
    return brokerMemoryMiB(queue.resources) / kShareOfMemory * kMessagesPerMiB;
}

// Returns the limits to check. The limit for all queues together comes last, because a warning
// about a single queue is more useful.
std::vector<QueueRoom> roomsOfQueues(const api::ScalableApp& app) {
    const int64_t inMemory = messagesInBrokerMemory(*app.queue);
    const auto ofMemory = [&](std::vector<std::string> queues, const std::string& subject,
                              const std::string& remedy) {
        return QueueRoom{std::move(queues), inMemory,
                         subject + " most of the " + std::to_string(inMemory) +
                             " messages that a broker's memory has room for, and a memory alarm "
                             "blocks all publishers: " +
                             remedy + ", or raise `queue.resources.limits.memory`"};
    };
    std::vector<QueueRoom> out;
    std::set<std::string> all;
    for (const auto& queue : app.queue->queues) {
        const auto name = nameInBroker(queue);
        const auto dead = deadLettersOf(queue);
        all.insert({name, dead});
        if (!queue.maxLength || *queue.maxLength > inMemory) {
            out.push_back(ofMemory({name}, "the queue " + name + " has", "add consumers"));
        } else {
            out.push_back({{name},
                           *queue.maxLength,
                           "the queue " + name + " has most of its " +
                               std::to_string(*queue.maxLength) +
                               " messages, and further ones are dropped: add consumers, or raise "
                               "or remove its `maxLength`"});
        }
        const auto peek = "see why they failed with `kubectl scalableapp queue peek " + app.name +
                          " " + queue.name + " -n " + app.namespace_ + "` and requeue them";
        out.push_back(ofMemory({dead}, "the queue " + dead + " has", peek));
    }
    out.push_back(ofMemory({all.begin(), all.end()}, "the queues together have",
                           "work off those that `kubectl scalableapp queue list " + app.name +
                               " -n " + app.namespace_ + "` shows as long"));
    return out;
}

std::optional<int64_t> percentOfQueue(const PodAnswer& answer, const QueueRoom& room) {
    std::optional<int64_t> total;
    for (const auto& queue : room.queues) {
        if (const auto waiting = waitingIn(answer, queue)) {
            total = total.value_or(0) + std::min(*waiting, room.messages);
        }
    }
    return total ? std::optional(percentUsed(*total, room.messages)) : std::nullopt;
}

// Returns how much data a broker can store before RabbitMQ's disk alarm, or 0 if no PVC is bound. A
// broker does not report the size of its disk, so the size of the smallest PVC is used.
int64_t brokerDiskRoomMiB(const api::ScalableApp& app, const Observed& observed) {
    std::optional<int64_t> smallest;
    for (const auto* claim : observeSet(brokerSet(app), observed).claims) {
        if (const auto size = capacityMiB(*claim)) {
            smallest = std::min(*size, smallest.value_or(*size));
        }
    }
    return std::max<int64_t>(smallest.value_or(0) - brokerDiskReserveMiB(app.queue->resources), 0);
}

std::optional<int64_t> percentOfBrokerDisk(const PodAnswer& answer, int64_t roomMiB,
                                           int64_t reserveMiB) {
    const auto free = freeDiskMiBIn(answer);
    if (!free || roomMiB == 0) {
        return std::nullopt;
    }
    return percentUsed(roomMiB - (*free - reserveMiB), roomMiB);
}

}  // namespace

Digest brokerFillDigest(const api::ScalableApp& app, const Observed& observed) {
    return [queues = roomsOfQueues(app), roomMiB = brokerDiskRoomMiB(app, observed),
            reserveMiB = brokerDiskReserveMiB(app.queue->resources)](const PodAnswer& answer) {
        auto out = fillDigest(percentOfBrokerDisk(answer, roomMiB, reserveMiB));
        for (const auto& room : queues) {
            out += fillDigest(percentOfQueue(answer, room));
        }
        return out;
    };
}

void warnOfBrokerFills(const api::ScalableApp& app, const Observed& observed,
                       std::vector<Warning>& out) {
    const auto answers = answersTo(observed, kBacklogPoll);
    std::vector<Fill> queues;
    for (const auto& room : roomsOfQueues(app)) {
        Fill fill{.warning = {.reason = "QueueAlmostFull",
                              .message = room.message,
                              .key = room.queues.size() == 1 ? room.queues.front() : "*"},
                  .percent = std::nullopt};
        for (const auto& [pod, answer] : answers) {
            fill.percent = std::max(fill.percent, percentOfQueue(*answer, room));
        }
        queues.push_back(std::move(fill));
    }
    warnOfFill(app, queues, out);

    const int64_t roomMiB = brokerDiskRoomMiB(app, observed);
    const int64_t reserveMiB = brokerDiskReserveMiB(app.queue->resources);
    std::vector<Fill> volumes;
    for (int64_t number = 0; number < app.queue->replicas; ++number) {
        const auto pod = brokerSet(app).name + "-" + std::to_string(number);
        volumes.push_back(
            {.warning = {.reason = "VolumeAlmostFull",
                         .message = "PVC data-" + pod +
                                    " is almost full, and a disk alarm blocks all publishers: let "
                                    "consumers work off the queues and their dead letters, or "
                                    "raise `queue.storage.sizeGiB`",
                         .key = "data-" + pod},
             .percent = answers.contains(pod)
                            ? percentOfBrokerDisk(*answers.at(pod), roomMiB, reserveMiB)
                            : std::nullopt});
    }
    warnOfFill(app, volumes, out);
}

}  // namespace plan
