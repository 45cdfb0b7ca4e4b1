// Checks whether a Redis primary accepts writes, with a write that changes nothing. A primary that
// does not respond, or refuses the operator's login, is not reported here.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "plan/cache/sets.h"

namespace plan {

// The Redis commands that test a write. With XX, SET never creates the key, but Redis still refuses
// the command if it is out of memory or cannot write to disk.
inline constexpr const char* kWriteCheck =
    "SET scalableapp:write-check 1 XX\r\nINFO memory\r\nINFO errorstats\r\nINFO clients\r\n";

std::string writePollOf(const CacheSet& set);

// Returns the number that follows `label` at the start of a line of INFO, or 0.
int64_t infoNumber(const std::string& info, const std::string& label);

// Returns the reason why Redis refused kWriteCheck, or an empty string if it accepts writes.
std::string writeRefusalIn(const PodAnswer& answer);

// Returns the request that sends kWriteCheck to the pod that the last status names as the primary.
// Replicas get none, because they would count each test write as a READONLY error.
std::vector<PodRequest> writePolls(const api::ScalableApp& app, const CacheSet& set,
                                   const Observed& observed);

std::optional<Cause> refusedWrites(const CacheSet& set, const Observed& observed);

}  // namespace plan
