#include "plan/release/refused_tiers.h"

#include <algorithm>
#include <string>
#include <vector>

#include "plan/common/children.h"
#include "plan/tier.h"

namespace plan {
namespace {

std::vector<std::string> missingBoundServices(const Tier& tier, const api::ScalableApp& app,
                                              const Observed& observed) {
    std::vector<std::string> out;
    for (const auto& binding : tier.bindings(app)) {
        for (const auto& address : binding.addresses) {
            const auto service = address.substr(0, address.find_first_of(".:"));
            if (findChild(observed, "Service", service) == nullptr) {
                out.push_back(service);
            }
        }
    }
    return out;
}

bool isRefusedTier(const Tier& tier, const api::ScalableApp& app, const Observed& observed) {
    if (!tier.wanted(app)) {
        return false;
    }
    const auto intents = tier.intents(app, observed);
    return intents.problem || intents.problemOfPart;
}

}  // namespace

bool needsRefusedServer(const api::ScalableApp& app, const Observed& observed) {
    return !observed.assumeServing && std::ranges::any_of(tiers(), [&](const Tier& bound) {
        if (bound.bindings == nullptr || !bound.wanted(app)) {
            return false;
        }
        const auto missing = missingBoundServices(bound, app, observed);
        // Another tier may create the missing Service, as the pooler tier does for the database.
        return !missing.empty() && std::ranges::any_of(tiers(), [&](const Tier& tier) {
            const bool makesOne =
                &tier == &bound || std::ranges::contains(missing, app.name + "-" + tier.name);
            return makesOne && isRefusedTier(tier, app, observed);
        });
    });
}

}  // namespace plan
