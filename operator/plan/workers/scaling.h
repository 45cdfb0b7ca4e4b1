// Computes the number of workers for a backlog.
//
// Scaling up is immediate, to as many workers as finish the backlog within `drainTargetSeconds` at
// `messagesPerWorker` a minute each. Scaling down waits until fewer workers were enough for
// `cooldownSeconds`, and goes to the highest number needed in that time. So the count reaches zero
// only after the backlog was empty for that long. An unknown backlog changes nothing.
//
// The stored history has the start of the current cooldown ("span") and the most workers needed in
// it. It is written when there are too many workers and a few times in a span, but not under a
// steady load.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/workers.h"
#include "base/clock.h"

namespace plan {

struct Count {
    int64_t replicas = 0;
    std::string history = {};  // such as "3 since 2026-01-31T12:00:00Z"; empty if no cooldown runs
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

// Returns whether the cooldown has ended, so that the workers may scale down.
bool cooldownIsOver(const api::WorkerScaling& scaling, const std::string& history,
                    base::WallTime now);

}  // namespace plan
