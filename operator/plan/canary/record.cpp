#include "plan/canary/record.h"

#include <format>

#include "plan/release/stored.h"

namespace plan {

base::Json canaryJson(const CanaryStatus& record) {
    return withKeyOrder(api::toJson(record),
                        {"step", "release", "image", "reason", "message", "doubt", "stableRelease",
                         "previousRelease", "replicas", "interruptions", "percent"});
}

std::string countsText(const CanaryStatus& record) {
    const auto& ofNew = *record.ofNew;
    const auto& ofOld = *record.ofOld;
    auto out =
        std::format("{} of {} visitors of the new release failed, and {} of {} of the old one",
                    ofNew.failed, ofNew.visitors, ofOld.failed, ofOld.visitors);
    if (ofNew.slow + ofOld.slow > 0) {
        out += std::format("; {} and {} got a slow response", ofNew.slow, ofOld.slow);
    }
    if (ofNew.rejected + ofOld.rejected > 0) {
        out += std::format("; {} and {} got a 4xx response", ofNew.rejected, ofOld.rejected);
    }
    if (record.redrawnAt != base::WallTime()) {
        out += "; visitors were assigned again, and count each time";
    }
    return out;
}

bool canaryRequestApplies(const std::string& verb, api::CanaryStep step) {
    using enum api::CanaryStep;
    const bool undecided = step == Starting || step == Testing || step == Suspended;
    return (verb == "promote" &&
            (undecided || step == Withdrawing || step == Withdrawn || step == AwaitingRegion)) ||
           (verb == "abort" && undecided) || (verb == "retry" && step == Withdrawn);
}

}  // namespace plan
