#include "plan/workers/unattended.h"

#include <algorithm>
#include <chrono>
#include <string>

#include "plan/common/requeue.h"
#include "plan/queue/backlog.h"

namespace plan {
namespace {

constexpr std::chrono::seconds kConsumerPollEvery{15};
// How long a queue may lack a consumer before that is reported. The delay covers a worker that is
// reconnecting, and a worker without a probe, which counts as ready while it still starts.
constexpr std::chrono::seconds kLongestWithoutConsumer{90};

}  // namespace

std::vector<PodRequest> consumerPolls(const api::ScalableApp& app, const api::Worker& worker,
                                      const Observed& observed) {
    return backlogPolls(observed, kConsumerPollEvery,
                        [queue = nameInBroker(app, worker.queue)](const PodAnswer& answer) {
                            return std::string(isUnattendedIn(answer, queue) ? "unattended" : "");
                        });
}

std::optional<Cause> unattendedQueue(const api::ScalableApp& app, const api::Worker& worker,
                                     const Observed& observed, TierState& out) {
    const auto queue = nameInBroker(app, worker.queue);
    if (!isUnattended(observed, queue)) {
        return std::nullopt;
    }
    base::WallTime since = std::chrono::floor<std::chrono::seconds>(observed.now);
    int64_t messages = backlogOf(observed, queue).value_or(0);
    // The time without a consumer starts again if the backlog shrinks. A worker may be fetching
    // single messages, and RabbitMQ does not list such a worker as a consumer.
    const auto& recorded = app.status.workers->unattended;
    if (const auto before = std::ranges::find(recorded, worker.name, &api::UnattendedQueue::name);
        before != recorded.end() && before->since && messages >= before->messages) {
        since = *before->since;
        messages = before->messages;
    }
    out.summary.workers.edit().unattended.push_back({worker.name, since, messages});
    if (observed.now < since + kLongestWithoutConsumer) {
        sooner(out.requeueAfter, untilAfter(since + kLongestWithoutConsumer, observed.now));
        return std::nullopt;
    }
    return Cause{.reason = kNoConsumer,
                 .part = worker.name,
                 .subject = worker.queue,
                 .detail = "messages wait in this queue, but no running worker consumes it",
                 .since = base::formatTime(since)};
}

}  // namespace plan
