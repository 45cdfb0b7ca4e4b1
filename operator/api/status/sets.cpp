#include "api/status/sets.h"

namespace api {

void SetStatus::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {63}, "Name of the StatefulSet. Its pods are NAME-0, NAME-1 and so on.");
    f.text("tier", tier, {63}, "`database`, `sharding`, `cache` or `queue`.");
    f.evenIfEmpty().text(
        "id", id, {63},
        "Name of the set within its tier: `main`, `s1` and so on, `cache` or `sessions`.");
    f.number("size", size, kSmallCount, "Desired number of members.");
    f.number("ready", ready, kSmallCount, "Number of ready members.");
    f.nonZero("starting", starting, kSmallCount,
              "Number of added members that have not served yet. They fire no critical alert. "
              "Absent if none.");
    f.nonZero("outdated", outdated, kSmallCount,
              "Number of members that still have to be replaced. Absent if none.");
    f.text("primary", primary, {253}, "The pod that accepts writes; absent while none does.");
    f.evenIfEmpty().text("binding", binding, {253},
                         "The Secret with the application's address and login.");
}

std::string OperationStatus::parameter(const std::string& name) const {
    const auto found = parameters.find(name);
    return found == parameters.end() ? "" : found->second;
}

OperationStatus OperationStatus::at(OperationStep nextStep, std::string nextMessage) const {
    OperationStatus out = *this;
    out.step = word(nextStep);
    out.message = std::move(nextMessage);
    return out;
}

void OperationStatus::declare(StatusFields& f) {
    f.require({"set"});
    f.text("set", set, {63},
           "Name of the set in `sets`; `NAME/move` and the like for work that its pods carry out.");
    f.word("kind", kind,
           "`Switchover`, `Cutover`, `CancelImport`, `MajorUpgrade`; while they run, `Move`, "
           "`Split`, `Handover`, `Restore`, `Migration`, `Preparation`, `ScaleDown`.",
           StatusText{63});
    f.evenIfEmpty().text("step", step, {63},
                         "Current step. The last one is `Succeeded` or `Failed`.");
    f.evenIfEmpty().text("message", message, {1024}, "What the step waits for, or the result.");
    f.time("startedAt", startedAt, "When the operation began.");
    f.time("deadline", deadline, "When the operation fails if it has not ended.");
    f.textMap("parameters", parameters, 16, {512},
              "Inputs of the operation. A switchover and an upgrade have `from` and `to`.");
}

}  // namespace api
