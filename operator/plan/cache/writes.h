// Whether a Redis primary accepts writes, checked with a write that changes nothing.
//
//   auto polls = plan::writePolls(app, set, observed);
//   if (auto cause = plan::refusedWrites(set, observed)) { ... }
//
// A primary that does not answer, or refuses the operator's login, is not judged here.
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "plan/cache/sets.h"

namespace plan {

// Redis checks memory and disk before it runs SET, and XX then leaves the missing key missing.
inline constexpr const char* kWriteCheck =
    "SET scalableapp:write-check 1 XX\r\nINFO memory\r\nINFO errorstats\r\nINFO clients\r\n";

std::string writePollOf(const CacheSet& set);

// The number that follows `label` at the start of a line of INFO, or 0.
int64_t infoNumber(const std::string& info, const std::string& label);

// The reason for the replies to kWriteCheck; empty: it accepts writes.
std::string writeRefusalIn(const PodAnswer& answer);

// Only to the primary of the last status: a replica would count each check as a READONLY error.
std::vector<PodRequest> writePolls(const api::ScalableApp& app, const CacheSet& set,
                                   const Observed& observed);

std::optional<Cause> refusedWrites(const CacheSet& set, const Observed& observed);

}  // namespace plan
