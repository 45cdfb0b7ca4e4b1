#include "plan/database/growth.h"

#include <algorithm>
#include <cmath>

#include "plan/stateful/volumes.h"

namespace plan {
namespace {

// Some clouds resize a volume only once in six hours, so each step has to last.
constexpr double kStep = 1.5;

}  // namespace

// Usage is compared with the requested size, not with the file system's, so a resize that takes time
// causes no further step.
MemberSet withRoomToGrow(const Cluster& db, MemberSet set, const SetView& view,
                         const DatabaseCluster& cluster) {
    const auto& database = db.spec;
    if (!database.maxSizeGiB) {
        return set;
    }
    const auto* primary = cluster.primary();
    const auto usedMiB = primary == nullptr ? 0 : primary->tags.usedMiB.value_or(0);
    auto size = static_cast<double>(std::max(set.storageGiB, largestGiB(view.claims)));
    if (static_cast<double>(usedMiB) / 1024 >=
        size * static_cast<double>(database.growAtPercent) / 100) {
        size = std::ceil(size * kStep);
    }
    set.storageGiB = std::min(static_cast<int64_t>(size), *database.maxSizeGiB);
    return set;
}

}  // namespace plan
