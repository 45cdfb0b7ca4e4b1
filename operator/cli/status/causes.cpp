#include "cli/status/causes.h"

namespace cli {

plan::Told rootCauseOf(const base::Json& app) {
    const auto conditions = api::parseConditions(base::arrayAt(app, "/status/conditions"));
    const auto* ready = api::findCondition(conditions, "Ready");
    if (ready == nullptr || ready->status == api::kTrue) {
        return {};
    }
    const auto* fields = base::at(app, "/status/rootCause");
    return fields != nullptr ? plan::causeInStatus(*fields)
                             : plan::Told{.reason = ready->reason, .cause = ready->message};
}

plan::Told causeOfTier(const base::Json& app, const std::string& tier,
                       const api::Condition& condition) {
    for (const auto& fields : base::arrayAt(app, "/status/causes")) {
        if (auto told = plan::causeInStatus(fields);
            told.tier == tier && told.reason == condition.reason) {
            return told;
        }
    }
    return {.tier = tier, .reason = condition.reason, .cause = condition.message};
}

}  // namespace cli
