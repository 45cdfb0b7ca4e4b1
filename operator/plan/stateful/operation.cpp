#include "plan/stateful/operation.h"

#include <utility>

#include "base/lower_case.h"
#include "plan/common/requeue.h"

namespace plan {

std::string Operation::parameter(const std::string& name) const {
    auto found = parameters.find(name);
    return found == parameters.end() ? "" : found->second;
}

Operation Operation::at(std::string nextStep, std::string nextMessage) const {
    Operation out = *this;
    out.step = std::move(nextStep);
    out.message = std::move(nextMessage);
    return out;
}

std::optional<Operation> recordedOperation(const api::ScalableApp& app, const std::string& set) {
    for (const auto& one : app.remembered.operations) {
        if (one.set == set) {
            return Operation{.kind = one.kind,
                             .set = set,
                             .step = one.step,
                             .message = one.message,
                             .startedAt = one.startedAt,
                             .deadline = one.deadline,
                             .parameters = one.parameters};
        }
    }
    return std::nullopt;
}

Progress advance(const std::optional<Operation>& recorded, std::optional<Operation> next,
                 base::WallTime now) {
    if (!next) {
        return {};
    }
    if (next->running() && now >= next->deadline) {
        next = next->at(kFailed, "the deadline passed while " + next->message);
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
    out.operations.push_back({{"kind", operation.kind},
                              {"set", operation.set},
                              {"step", operation.step},
                              {"message", operation.message},
                              {"startedAt", base::formatTime(operation.startedAt)},
                              {"deadline", base::formatTime(operation.deadline)},
                              {"parameters", operation.parameters}});
    if (operation.running()) {
        out.hasOwnTimeout = true;
        sooner(out.requeueAfter, untilAfter(operation.deadline, now));
    } else if (progress.justEnded) {
        out.events.push_back({.warning = operation.step == kFailed,
                              .reason = operation.kind + operation.step,
                              .action = operation.kind,
                              .note = operation.set + ": " + operation.message});
    }
}

void reportObserved(const api::ScalableApp& app, const ObservedWork& work, base::WallTime now,
                    TierState& out) {
    const auto key = work.set + "/" + base::lowerCase(work.kind);
    const auto before = recordedOperation(app, key);
    out.operations.push_back({{"kind", work.kind},
                              {"set", key},
                              {"step", work.step},
                              {"message", work.message},
                              {"startedAt", base::formatTime(before ? before->startedAt : now)}});
}

}  // namespace plan
