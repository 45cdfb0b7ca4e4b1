// An operation is work on a set of server pods that takes several steps, such as a switchover. Its
// state is in `status.operations`, so any operator process can resume it.
//
//   auto recorded = plan::recordedOperation(app, set.name);
//   Progress progress = plan::advance(recorded, nextStepOf(recorded, cluster), now);
//   if (progress.mayAct) { ... send the step's command, which must be safe to repeat ... }
//   plan::report(progress, now, state);
//
// A step is written to the status before it is carried out. A set has one operation at a time, and
// keeps the last one until the next begins.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "plan/tier.h"

namespace plan {

using Operation = api::OperationStatus;
using api::OperationKind;
using api::OperationStep;

struct Progress {
    std::optional<Operation> operation;  // the state to record in the status
    bool mayAct = false;                 // whether the step is saved, and so may be carried out
    bool justEnded = false;

    bool running() const { return operation && operation->running(); }
};

std::optional<Operation> recordedOperation(const api::ScalableApp& app, const std::string& set);

// Returns an operation that begins at `now` and fails after `timeout`.
Operation begun(Operation operation, base::WallTime now, std::chrono::seconds timeout);

// Decides what to record and whether to act. `recorded` is the operation in the status, and `next`
// is the state that the caller wants next. An operation past its deadline is marked as failed.
Progress advance(const std::optional<Operation>& recorded, std::optional<Operation> next,
                 base::WallTime now);

// Adds the operation to the status, with an event when it ends and a requeue for its deadline.
void report(const Progress& progress, base::WallTime now, TierState& out);

// Adds work that the pods run by themselves, such as a shard move, to `status.operations`, without
// a deadline. The entry is listed under the name "SET/KIND" instead of the set's own name. That way
// it does not replace the set's operation, and an older operator does not try to resume it.
void reportObserved(const api::ScalableApp& app, Operation work, base::WallTime now,
                    TierState& out);

}  // namespace plan
