// How many workers a backlog calls for.
//
//   Count count = plan::workersFor(worker.scaling, backlog, {.replicas = 4, .history = note}, now);
//   // set count.replicas; remember count.history where it differs
//
// More of them at once: as many as it takes to have what waits and is worked on done within
// `drainTargetSeconds`, at `messagesPerWorker` a minute each. Fewer only when fewer were enough for `cooldownSeconds`, and then as many as were needed at most meanwhile:
// so none at all only after nothing was left to do for so long. Without figures nothing changes.
//
// What has to be remembered for that is when the present span began and the most workers that it
// called for. It is written when they are too many, and a few times in a span: not while the load
// stays as it is. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/workers.h"
#include "base/clock.h"

namespace plan {

struct Count {
    int64_t replicas = 0;
    std::string history = {};  // "3 since 2026-01-31T12:00:00Z"; empty: nothing to remember
    bool operator==(const Count&) const = default;
};

// For this backlog alone, without the cooldown.
int64_t workersNeeded(const api::WorkerScaling& scaling, int64_t backlog);
bool needsMoreThanMaximum(const api::WorkerScaling& scaling, int64_t backlog);

Count workersFor(const api::WorkerScaling& scaling, std::optional<int64_t> backlog,
                 const Count& present, base::WallTime now);

// Empty: no scale-down is pending.
std::optional<base::WallTime> cooldownEnd(const api::WorkerScaling& scaling,
                                          const std::string& history);

// There may be fewer from now on.
bool spanIsOver(const api::WorkerScaling& scaling, const std::string& history, base::WallTime now);

}  // namespace plan
