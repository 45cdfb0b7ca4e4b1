#include "cli/status/causes.h"

namespace cli {

bool isTrue(const api::AppStatus& status, const std::string& type) {
    const auto* condition = api::findCondition(status.conditions, type);
    return condition != nullptr && condition->status == api::kTrue;
}

api::CauseStatus rootCauseOf(const api::AppStatus& status) {
    const auto* ready = api::findCondition(status.conditions, "Ready");
    if (ready == nullptr || ready->status == api::kTrue) {
        return {};
    }
    return status.rootCause ? *status.rootCause
                            : api::CauseStatus{.reason = ready->reason, .message = ready->message};
}

api::CauseStatus causeOfTier(const api::AppStatus& status, const std::string& tier,
                             const api::Condition& condition) {
    for (const auto& cause : status.causes) {
        if (cause.tier == tier && cause.reason == condition.reason) {
            return cause;
        }
    }
    return {.tier = tier, .reason = condition.reason, .message = condition.message};
}

}  // namespace cli
