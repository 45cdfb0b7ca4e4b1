// Kubernetes' metav1.Condition, and the rules for a list of conditions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/status/fields.h"
#include "base/clock.h"

namespace api {

inline constexpr const char* kTrue = "True";
inline constexpr const char* kFalse = "False";
inline constexpr const char* kUnknown = "Unknown";

struct Condition {
    std::string type;
    std::string status = kUnknown;
    std::string reason;   // one word in CamelCase, on which programs may depend
    std::string message;  // one line for people
    int64_t observedGeneration = 0;
    std::string lastTransitionTime;

    bool operator==(const Condition&) const = default;
};

using Conditions = std::vector<Condition>;

const Condition* findCondition(const Conditions& conditions, const std::string& type);
// Adds or replaces a condition. `lastTransitionTime` changes only with `status`, so that an
// unchanged state causes no write.
void setCondition(Conditions& conditions, Condition condition, base::WallTime now);
void removeCondition(Conditions& conditions, const std::string& type);

struct ConditionBounds {
    size_t most = 0;
    bool checksReason = false;  // the schema requires the format of metav1.Condition's reason
};

void declareConditions(StatusFields& f, Conditions& conditions, ConditionBounds bounds,
                       std::string_view about);

// Reads only `conditions` from the status of a resource of any kind.
struct StatusConditions {
    Conditions conditions = {};
    void declare(StatusFields& f) { declareConditions(f, conditions, {.most = SIZE_MAX}, ""); }
};

}  // namespace api
