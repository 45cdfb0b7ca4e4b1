// Limits the client buffers of members that the first release started, without restarting them. Its
// start script set no such limits, so a single client could get Redis OOM-killed.
//
//   polls = plan::limitPolls(set, observed);   // CONFIG GET, before each plan
//   plan::addLimitCommands(set, observed, intents);      // CONFIG SET, where there is no limit
//
// Newer members get the same limits from redis.sh. Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/cache/sets.h"

namespace plan {

std::vector<PodRequest> limitPolls(const CacheSet& set, const Observed& observed);
void addLimitCommands(const CacheSet& set, const Observed& observed, TierIntents& out);

// The CONFIG SET command for a container with this much memory.
std::string limitCommand(int64_t memoryMiB);

}  // namespace plan
