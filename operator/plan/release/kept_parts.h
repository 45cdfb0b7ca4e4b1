// Warns of each data tier and worker that is no longer in the spec but still runs.
#pragma once

#include <string>
#include <vector>

#include "plan/release/releases.h"
#include "plan/tier.h"

namespace plan {

// The data tiers, as warnings name them.
namespace part_name {
inline constexpr const char* kDatabase = "`database`";
inline constexpr const char* kQueue = "`queue`";
inline constexpr const char* kBucket = "`bucket`";
inline constexpr const char* kCacheRedis = "the Redis for the cache";
inline constexpr const char* kSessionRedis = "the Redis for sessions";
}  // namespace part_name

struct WorkloadOfPart {
    std::string part;  // the tier or worker, as warnings name it
    std::string kind;  // the workload's kind, as kubectl accepts it
    std::string name;
    bool operator==(const WorkloadOfPart&) const = default;
};

// Returns the warning that a tier or worker is no longer in the spec but keeps running. `end` is
// the text that follows "until".
Warning removalPending(const api::ScalableApp& app, const WorkloadOfPart& kept,
                       const std::string& end, bool deletesData);

std::vector<Warning> keptPartWarnings(const Releases& releases, const std::string& tier,
                                      const Observed& observed);

}  // namespace plan
