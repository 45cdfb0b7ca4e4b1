// Computes the number of workers for a backlog of messages.
//
// Scaling up is immediate, to enough workers to finish the backlog within `drainTargetSeconds` if
// each handles `messagesPerWorker` a minute. Scaling down waits until fewer workers were enough for
// `cooldownSeconds`, and goes to the highest number needed in that time. So the count reaches zero
// only after the backlog was empty for that long. An unknown backlog changes nothing.
//
// `Count::history` holds the start of the current cooldown and the most workers needed since then.
// A cooldown starts only when there are too many workers, so a steady load causes no writes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/workers.h"
#include "base/clock.h"

namespace plan {

struct Count {
    int64_t replicas = 0;
    std::string history = {};  // cooldown state, such as "3 since 2026-01-31T12:00:00Z", or ""
    bool operator==(const Count&) const = default;
};

// Returns the number of workers for this backlog alone, without the cooldown.
int64_t workersNeeded(const api::WorkerScaling& scaling, int64_t backlog);
bool needsMoreThanMaximum(const api::WorkerScaling& scaling, int64_t backlog);

Count workersFor(const api::WorkerScaling& scaling, std::optional<int64_t> backlog,
                 const Count& present, base::WallTime now);

// Returns when the cooldown ends, or nothing if no scale-down is pending.
std::optional<base::WallTime> cooldownEnd(const api::WorkerScaling& scaling,
                                          const std::string& history);

bool cooldownIsOver(const api::WorkerScaling& scaling, const std::string& history,
                    base::WallTime now);

}  // namespace plan
