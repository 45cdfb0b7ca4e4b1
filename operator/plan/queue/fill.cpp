#include "plan/queue/fill.h"

#include <algorithm>
#include <string>

#include "plan/common/fill.h"
#include "plan/common/polls.h"
#include "plan/queue/backlog.h"
#include "plan/queue/sets.h"
#include "plan/queue/settings.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

struct QueueRoom {
    std::string name;  // in the broker
    int64_t messages = 0;
    std::string message;
};

// The memory in use is no measure: a busy broker's rises and falls with its WAL. What stays is the
// index of a quorum queue, about 1 MiB for 30,000 messages. Garbage collection can double that, and
// an idle broker already needs over half of its watermark.
int64_t messagesInBrokerMemory(const api::Queue& queue) {
    constexpr int64_t kMessagesPerMiB = 30'000;
    constexpr int64_t kShareOfMemory = 16;
    return brokerMemoryMiB(queue.resources) / kShareOfMemory * kMessagesPerMiB;
}

std::vector<QueueRoom> roomsOfQueues(const api::ScalableApp& app) {
    const int64_t inMemory = messagesInBrokerMemory(*app.queue);
    const auto ofMemory = [&](const std::string& name, const std::string& remedy) {
        return QueueRoom{name, inMemory,
                         "the queue " + name + " has most of the " + std::to_string(inMemory) +
                             " messages that a broker's memory has room for, and a memory alarm "
                             "blocks all publishers: " +
                             remedy + ", or raise `queue.resources.limits.memory`"};
    };
    std::vector<QueueRoom> out;
    for (const auto& queue : app.queue->queues) {
        const auto name = nameInBroker(queue);
        if (queue.maxLength > inMemory) {
            out.push_back(ofMemory(name, "add consumers"));
        } else {
            out.push_back({name, queue.maxLength,
                           "the queue " + name + " has most of its " +
                               std::to_string(queue.maxLength) +
                               " messages, and further ones are refused: add consumers, or raise "
                               "its `maxLength`"});
        }
        const auto peek = "see why they failed with `kubectl scalableapp queue peek " + app.name +
                          " " + queue.name + " -n " + app.namespace_ + "` and requeue them";
        out.push_back(ofMemory(deadLettersOf(queue), peek));
    }
    return out;
}

std::optional<int64_t> percentOfQueue(const PodAnswer& answer, const QueueRoom& room) {
    const auto waiting = waitingIn(answer, room.name);
    return waiting ? std::optional(percentUsed(*waiting, room.messages)) : std::nullopt;
}

// What a volume holds before the disk alarm. A broker reports only its free space, so the size is
// that of the smallest PVC. 0: none is bound.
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
        Fill fill{.warning = {.reason = "QueueAlmostFull", .message = room.message},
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
                                    "raise `queue.storage.sizeGiB`"},
             .percent = answers.contains(pod)
                            ? percentOfBrokerDisk(*answers.at(pod), roomMiB, reserveMiB)
                            : std::nullopt});
    }
    warnOfFill(app, volumes, out);
}

}  // namespace plan
