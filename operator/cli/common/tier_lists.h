// The lists of tiers that commands offer or select, derived from plan::Tier.
#pragma once

#include <string>
#include <vector>

#include "plan/tier.h"

namespace cli {

// The values of `logs --tier`.
std::vector<std::string> tiersWithLogs(const std::vector<plan::Tier>& tiers = plan::tiers());

// The values of `restart --tier`.
std::vector<std::string> restartableTiers(const std::vector<plan::Tier>& tiers = plan::tiers());

// The tiers that run the application's own code, including tasks.
std::vector<std::string> applicationTiers(const std::vector<plan::Tier>& tiers = plan::tiers());

// The tiers with the application's long-running programs.
std::vector<std::string> programTiers(const std::vector<plan::Tier>& tiers = plan::tiers());

// The tiers that forward requests, in the order in which a request passes them.
std::vector<std::string> proxyTiers(const std::vector<plan::Tier>& tiers = plan::tiers());

// Returns a tier's pod properties, or the defaults if the tier is unknown or has no pods.
plan::TierPods podsOfTier(const std::string& name);

std::string selectorOfTiers(const std::vector<std::string>& names);

}  // namespace cli
