#include "api/condition.h"

#include <algorithm>

namespace api {

const Condition* findCondition(const Conditions& conditions, const std::string& type) {
    auto found = std::find_if(conditions.begin(), conditions.end(),
                              [&](const Condition& condition) { return condition.type == type; });
    return found == conditions.end() ? nullptr : &*found;
}

void setCondition(Conditions& conditions, Condition condition, base::WallTime now) {
    for (auto& present : conditions) {
        if (present.type == condition.type) {
            bool same = present.status == condition.status && !present.lastTransitionTime.empty();
            condition.lastTransitionTime =
                same ? present.lastTransitionTime : base::formatTime(now);
            present = std::move(condition);
            return;
        }
    }
    condition.lastTransitionTime = base::formatTime(now);
    conditions.push_back(std::move(condition));
}

void removeCondition(Conditions& conditions, const std::string& type) {
    std::erase_if(conditions, [&](const Condition& condition) { return condition.type == type; });
}

void declareConditions(StatusFields& f, Conditions& conditions, ConditionBounds bounds,
                       std::string_view about) {
    constexpr StatusText kCheckedReason{
        .most = 1024, .least = 1, .pattern = "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"};
    f.list(
        "conditions", conditions, {.most = bounds.most, .key = "type"}, about,
        [&](Condition& one, StatusFields& item) {
            item.require({"type", "status", "lastTransitionTime", "reason", "message"});
            item.text("type", one.type, {316}, "Type of the condition.");
            item.oneOf("status", one.status, {kTrue, kFalse, kUnknown}, "Status of the condition.");
            item.number("observedGeneration", one.observedGeneration, kCount,
                        "Generation of the spec that the condition is based on.");
            item.text("lastTransitionTime", one.lastTransitionTime, kDateTime,
                      "When `status` last changed.");
            item.text("reason", one.reason, bounds.checksReason ? kCheckedReason : StatusText{1024},
                      "Machine-readable reason, in one word.");
            item.text("message", one.message, {32768}, "Human-readable explanation.");
        });
}

}  // namespace api
