#include "plan/common/requests.h"

#include <algorithm>

#include "plan/common/children.h"

namespace plan {

void warnOfMissingRequests(const Observed& observed, const std::string& tier,
                           const std::string& field, TierState& out) {
    if (std::ranges::any_of(childrenOf(observed, tier), [](const base::Json* child) {
            return base::viewAt(*child, "/status/qosClass") == "BestEffort";
        })) {
        out.warnings.push_back(
            {.reason = "NoResourceRequests",
             .message = "pods request no CPU or memory, so a busy node starves and evicts them "
                        "first: set `" +
                        field + ".requests`, for example {cpu: 250m, memory: 256Mi}"});
    }
}

}  // namespace plan
