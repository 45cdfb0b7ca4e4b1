// Work on a MemberSet that takes several steps, such as a switchover. Its state is in
// `status.operations`, so any operator process can resume it.
//
//   auto recorded = plan::recordedOperation(app, set.name);
//   Progress progress = plan::advance(recorded, nextStepOf(recorded, cluster), now);
//   if (progress.mayAct) { ... send the step's command, which must be safe to repeat ... }
//   plan::report(progress, now, state);
//
// A step is written to the status before it is carried out. A set has one operation at a time, and
// keeps the last one until the next begins.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "plan/tier.h"

namespace plan {

// The last step of every operation is one of these.
inline constexpr const char* kSucceeded = "Succeeded";
inline constexpr const char* kFailed = "Failed";

struct Operation {
    std::string kind;  // such as "Switchover"
    std::string set;   // the MemberSet::name of the affected set
    std::string step;
    std::string message;
    base::WallTime startedAt;
    base::WallTime deadline;
    std::map<std::string, std::string> parameters = {};

    bool running() const { return step != kSucceeded && step != kFailed; }
    std::string parameter(const std::string& name) const;
    Operation at(std::string nextStep, std::string nextMessage) const;
};

struct Progress {
    std::optional<Operation> operation;  // the state to record in the status
    bool mayAct = false;                 // the step is already in the stored status
    bool justEnded = false;

    bool running() const { return operation && operation->running(); }
};

std::optional<Operation> recordedOperation(const api::ScalableApp& app, const std::string& set);

// Combines the `recorded` state with `next`, the state that the operation's own logic derived from
// it. An operation that is past its deadline fails here.
Progress advance(const std::optional<Operation>& recorded, std::optional<Operation> next,
                 base::WallTime now);

// Adds the operation to the status, with an event when it ends and a requeue for its deadline.
void report(const Progress& progress, base::WallTime now, TierState& out);

// Work that the set's pods carry out and record themselves, such as a move of a shard.
struct ObservedWork {
    std::string kind;
    std::string set;
    std::string step;
    std::string message;
};

// Adds the work to `status.operations`, without a deadline. The item's `set` is "SET/kind", so that
// it does not replace the set's own operation, and an older operator does not try to resume it.
void reportObserved(const api::ScalableApp& app, const ObservedWork& work, base::WallTime now,
                    TierState& out);

}  // namespace plan
