// The lists of tiers that verbs offer or select, derived from plan::Tier.
//
// Thread safety: pure functions.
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

// The tiers that pass requests on, in the order of a request.
std::vector<std::string> proxyTiers(const std::vector<plan::Tier>& tiers = plan::tiers());

// An unknown tier, or one without pods, has the defaults of TierPods.
plan::TierPods podsOfTier(const std::string& name);

// The label selector for the objects of these tiers.
std::string selectorOfTiers(const std::vector<std::string>& names);

}  // namespace cli
