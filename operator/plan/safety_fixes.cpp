#include "plan/database/names.h"
#include "plan/safety_restart.h"

namespace plan {

// To mark a change as a safety fix, add a line for its tier. Poolers and the backup pod run the
// members' bundle, so a fix in the bundle always needs the lines of the database and of the shards.
// Remove a line once its release is the previous one, because older servers are no longer managed.
const std::vector<SafetyFix>& safetyFixes() {
    constexpr const char* kShortRestore =
        "on PostgreSQL 19, a restore can succeed with less data than was asked for";
    static const std::vector<SafetyFix> kFixes{
        {.tier = kDatabaseTier, .release = "0.9", .harm = kShortRestore},
        {.tier = kShardingTier, .release = "0.9", .harm = kShortRestore},
    };
    return kFixes;
}

}  // namespace plan
