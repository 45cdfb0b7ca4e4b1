// Declares the status fields of a ChaosRun that hold the results of its test writes and messages.
#include "chaos/probe/samples.h"

namespace chaos::probe {

using api::kCount;

void ShardAccount::declare(api::StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {63}, "Name of the shard.");
    f.number("acknowledged", acknowledged, kCount, "Writes that were acknowledged.");
    f.number("lost", lost, kCount, "Acknowledged writes that were missing.");
    f.number("failed", failed, kCount, "Writes that were not acknowledged in time.");
    f.number("longestGapMilliseconds", longestGapMilliseconds, kCount,
             "Longest time between two acknowledgements. A shard gets two writes a second.");
}

void BurstProgress::declare(api::StatusFields& f) {
    f.number("published", published, kCount, "Messages that the broker confirmed.");
    f.number("publishMilliseconds", publishMilliseconds, kCount,
             "Time until the last confirmation.");
    f.number("backlogBefore", backlogBefore, kCount, "Messages that waited before the burst.");
    f.number("backlogPeak", backlogPeak, kCount,
             "Highest number of waiting messages that was read.");
    f.number("backlogLast", backlogLast, kCount, "Messages that waited at the last reading.");
    f.number("waitingMilliseconds", waitingMilliseconds, kCount,
             "Last time at which the backlog was known to exist.");
    f.number("clearedMilliseconds", clearedMilliseconds, kCount,
             "Time until no more messages waited than before. Unset if that was not observed.");
    f.number("consumersBefore", consumersBefore, kCount,
             "Consumers of the queue before the burst.");
    f.number("consumersPeak", consumersPeak, kCount,
             "Highest number of consumers during the burst.");
    f.number("moreConsumersMilliseconds", moreConsumersMilliseconds, kCount,
             "Time until the queue had more consumers than before.");
    f.number("deadLettered", deadLettered, kCount,
             "Growth of the dead-letter queue during the burst. Unset if it could not be read.");
    f.text("problem", problem, {1024}, "Why publishing or the last reading failed.");
}

}  // namespace chaos::probe
