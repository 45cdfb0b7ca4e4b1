#include "cli/common/tier_lists.h"

#include <format>
#include <map>

#include "api/labels.h"
#include "base/text.h"

namespace cli {
namespace {

using plan::PodRole;
using plan::Tier;
using plan::TierPods;

std::vector<std::string> rankedTiers(const std::vector<Tier>& tiers, int TierPods::*rank,
                                     bool (*included)(const Tier&)) {
    std::multimap<int, const char*> ranked;
    for (const auto& tier : tiers) {
        if (tier.pods && included(tier)) {
            ranked.emplace((*tier.pods).*rank, tier.name);
        }
    }
    std::vector<std::string> out;
    out.reserve(ranked.size());
    for (const auto& entry : ranked) {
        out.emplace_back(entry.second);
    }
    return out;
}

bool hasRole(const Tier& tier, PodRole role) {
    return tier.pods && tier.pods->role == role;
}

}  // namespace

std::vector<std::string> tiersWithLogs(const std::vector<Tier>& tiers) {
    return rankedTiers(tiers, &TierPods::logsRank, [](const Tier&) { return true; });
}

std::vector<std::string> restartableTiers(const std::vector<Tier>& tiers) {
    return rankedTiers(tiers, &TierPods::restartRank, [](const Tier& tier) {
        return hasRole(tier, PodRole::Program) || hasRole(tier, PodRole::Server) ||
               tier.proxy.has_value();
    });
}

std::vector<std::string> applicationTiers(const std::vector<Tier>& tiers) {
    return rankedTiers(tiers, &TierPods::logsRank, [](const Tier& tier) {
        return hasRole(tier, PodRole::Program) || hasRole(tier, PodRole::Task);
    });
}

std::vector<std::string> programTiers(const std::vector<Tier>& tiers) {
    return rankedTiers(tiers, &TierPods::restartRank,
                       [](const Tier& tier) { return hasRole(tier, PodRole::Program); });
}

std::vector<std::string> proxyTiers(const std::vector<Tier>& tiers) {
    std::vector<std::string> out;
    for (const auto& tier : tiers) {
        if (tier.proxy) {
            out.insert(out.begin(), tier.name);
        }
    }
    return out;
}

TierPods podsOfTier(const std::string& name) {
    for (const auto& tier : plan::tiers()) {
        if (tier.name == name) {
            return tier.pods.value_or(TierPods{});
        }
    }
    return {};
}

std::string selectorOfTiers(const std::vector<std::string>& names) {
    return std::format("{} in ({})", api::kTierLabel, base::join(names, ","));
}

}  // namespace cli
