#include "plan/common/servers_ready.h"

#include <algorithm>

#include "plan/tier.h"

namespace plan {

bool serversAreReady(const api::ScalableApp& app, const Observed& observed) {
    return std::ranges::all_of(tiers(), [&](const Tier& tier) {
        if (tier.bindings == nullptr || !tier.wanted(app)) {
            return true;
        }
        // While a new release waits for its rollout, tiers such as the database are planned from
        // the running release (app.serving()), so their state must be computed from it too.
        const auto state = tier.state(app.serving(), observed);
        return (state.serving || state.backpressure) && !state.preparing;
    });
}

}  // namespace plan
