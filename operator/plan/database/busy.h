// The one place that says which long work on a cluster may not overlap.
//
//   if (const auto busy = plan::busyWith(db, observed, plan::Work::Upgrade)) { ... busy->what ... }
//
// Work waits only for work that is under way, never for work that is only asked for, so no two wait
// for each other. Moves and handovers begin in the bundle, whose settings repeat this answer.
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/types.h"

namespace plan {

// Split: from the first shard that has left `app` to the last. Each of its steps is also a Move.
// Import: until the cutover has ended. Cutover: also the cancellation of an import.
// Release: while a migration or a canary holds it, also after a failure or a withdrawal.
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
    std::string what;  // "the migration shop-migration-1a2b3c4d5e"
};

// Some shards have left the database `app`, and others have not.
bool isSplitting(const api::ScalableApp& app);

// A move may have begun just before the mover got its hold. One that reports a problem starts none.
bool moverMayWork(const api::ScalableApp& app, const Observed& observed);

// What `wanted` has to wait for on this cluster; empty: it may begin.
std::optional<Busy> busyWith(const Cluster& db, const Observed& observed, Work wanted);

}  // namespace plan
