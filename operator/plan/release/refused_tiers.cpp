#include "plan/release/refused_tiers.h"

#include <algorithm>

#include "plan/common/children.h"
#include "plan/tier.h"

namespace plan {
namespace {

bool lacksBoundService(const Binding& binding, const Observed& observed) {
    return std::ranges::any_of(binding.addresses, [&](const std::string& address) {
        const auto service = address.substr(0, address.find_first_of(".:"));
        return findChild(observed, "Service", service) == nullptr;
    });
}

}  // namespace

bool needsRefusedServer(const api::ScalableApp& app, const Observed& observed) {
    return !observed.assumeServing && std::ranges::any_of(tiers(), [&](const Tier& tier) {
        if (tier.bindings == nullptr || !tier.wanted(app) ||
            std::ranges::none_of(tier.bindings(app), [&](const Binding& binding) {
                return lacksBoundService(binding, observed);
            })) {
            return false;
        }
        const auto intents = tier.intents(app, observed);
        return intents.problem || intents.problemOfPart;
    });
}

}  // namespace plan
