// Decides which long-running kinds of work on a database cluster may not overlap.
//
// Work waits only for work that is under way, never for work that is only requested, so there is no
// deadlock. The database pods start shard moves and region handovers themselves, and get this
// decision in their settings.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/types.h"

namespace plan {

// The kinds of work. A Split lasts from the first shard that leaves the database `app` to the last,
// and each of its steps is also a Move. An Import lasts until its cutover has ended. Cutover
// includes cancelling an import. A Release lasts while a migration or a canary holds it back, also
// after a failure or a withdrawal.
enum class Work : uint8_t {
    Upgrade,
    Split,
    Move,
    Import,
    Cutover,
    Restore,
    Handover,
    Migration,
    Release
};

struct Busy {
    Work work;
    std::string what;  // such as "the migration shop-migration-1a2b3c4d5e"
};

// Whether some shards have left the database `app` and others have not.
bool isSplitting(const api::ScalableApp& app);

// Whether the shard mover is moving a shard or may start to. A move may have begun just before the
// mover got its hold. A mover that reports a problem starts no move.
bool moverMayWork(const api::ScalableApp& app, const Observed& observed);

// Returns the work that `wanted` has to wait for on this cluster, or nothing if it may begin.
std::optional<Busy> busyWith(const Cluster& db, const Observed& observed, Work wanted);

}  // namespace plan
