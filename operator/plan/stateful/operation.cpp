#include "plan/stateful/operation.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "plan/common/requeue.h"

namespace plan {

std::optional<Operation> recordedOperation(const api::ScalableApp& app, const std::string& set) {
    const auto found = std::ranges::find(app.status.operations, set, &Operation::set);
    return found == app.status.operations.end() ? std::nullopt : std::optional(*found);
}

Operation begun(Operation operation, base::WallTime now, std::chrono::seconds timeout) {
    const auto second = std::chrono::floor<std::chrono::seconds>(now);  // the status stores seconds
    operation.startedAt = second;
    operation.deadline = second + timeout;
    return operation;
}

Progress advance(const std::optional<Operation>& recorded, std::optional<Operation> next,
                 base::WallTime now) {
    if (!next) {
        return {};
    }
    if (next->running() && now >= next->deadline) {  // a missing deadline counts as past
        next = next->at(OperationStep::Failed, "the deadline passed while " + next->message);
    }
    const bool continues = recorded && recorded->running();
    const bool isNew =
        !recorded || recorded->startedAt != next->startedAt || recorded->message != next->message;
    const bool mayAct = continues && next->running() && next->step == recorded->step;
    const bool justEnded = !next->running() && (continues || isNew);
    return {.operation = std::move(next), .mayAct = mayAct, .justEnded = justEnded};
}

void report(const Progress& progress, base::WallTime now, TierState& out) {
    if (!progress.operation) {
        return;
    }
    const auto& operation = *progress.operation;
    out.operations.push_back(operation);
    if (operation.running()) {
        out.hasOwnTimeout = true;
        sooner(out.requeueAfter, untilAfter(operation.deadline.value_or(now), now));
    } else if (progress.justEnded) {
        out.events.push_back({.warning = operation.isAt(OperationStep::Failed),
                              .reason = api::word(operation.kind) + operation.step,
                              .action = api::word(operation.kind),
                              .note = operation.set + ": " + operation.message});
    }
}

void reportObserved(const api::ScalableApp& app, Operation work, base::WallTime now,
                    TierState& out) {
    work.set += "/" + base::lowerCase(api::word(work.kind));
    const auto before = recordedOperation(app, work.set);
    work.startedAt = before ? before->startedAt : now;
    out.operations.push_back(std::move(work));
}

}  // namespace plan
