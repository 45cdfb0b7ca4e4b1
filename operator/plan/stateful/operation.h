// Work on a MemberSet that takes several steps, such as a switchover. Its state is in
// `status.operations`, so any operator process can resume it.
//
//   auto recorded = plan::recordedOperation(app, set.name);
//   Progress progress = plan::advance(recorded, nextStepOf(recorded, cluster), now);
//   if (progress.mayAct) { ... send the step's command, which must be safe to repeat ... }
//   plan::report(progress, now, state);
//
// A step is written to the status before it acts. A set has one operation at a time, and keeps the
// last one until the next begins. Thread safety: pure functions.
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
    std::string kind;  // "Switchover"
    std::string set;   // MemberSet::name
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
    std::optional<Operation> operation;  // to be recorded
    bool mayAct = false;                 // its step is already in the status
    bool justEnded = false;

    bool running() const { return operation && operation->running(); }
};

std::optional<Operation> recordedOperation(const api::ScalableApp& app, const std::string& set);

// `next` is what the operation's own logic makes of `recorded`. It fails here if it is past its
// deadline.
Progress advance(const std::optional<Operation>& recorded, std::optional<Operation> next,
                 base::WallTime now);

// Adds the status item, an event when the operation ends, and the requeue for its deadline.
void report(const Progress& progress, base::WallTime now, TierState& out);

// Work that the set's pods carry out and record themselves, such as a move of a shard.
struct ObservedWork {
    std::string kind;
    std::string set;
    std::string step;
    std::string message;
};

// Adds a status item while the work goes on. It has no deadline. Its `set` is "SET/kind", so that it
// does not replace the set's own operation, and no earlier operator tries to resume it.
void reportObserved(const api::ScalableApp& app, const ObservedWork& work, base::WallTime now,
                    TierState& out);

}  // namespace plan
