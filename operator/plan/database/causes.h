// Faults of a member whose pod runs: Patroni reports them, Kubernetes does not.
//
//   if (auto cause = plan::fullDisk(db, cluster)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "base/clock.h"
#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/root_cause.h"

namespace plan {

// The one reason of brokenLogin() with which the open connections still work.
inline constexpr const char* kTooManyConnections = "TooManyConnections";

std::optional<Cause> fullDisk(const Cluster& db, const DatabaseCluster& cluster);

// With `whenStalled: KeepWAL`, the primary refuses writes before waiting WAL fills a volume.
std::optional<Cause> stoppedWrites(const Cluster& db, const DatabaseCluster& cluster);

// The members go on with the time zone that they had.
std::optional<Cause> unknownTimeZone(const api::Database& database, const DatabaseCluster& cluster);

std::optional<Cause> stoppedServer(const DatabaseCluster& cluster);

// The primary runs, and the application's login does not work.
std::optional<Cause> brokenLogin(const Cluster& db, const DatabaseCluster& cluster);

// The cluster once had data, and now all `size` members have an empty volume.
std::optional<Cause> lostData(const Cluster& db, const DatabaseCluster& cluster, int64_t size);

// A standby that has found that it receives no WAL, and so is not ready.
std::optional<Cause> stalledStandby(const api::ScalableApp& app, const DatabaseCluster& cluster);

// A standby that receives WAL and does not replay it, and so is not ready.
std::optional<Cause> stalledReplay(const api::ScalableApp& app, const DatabaseCluster& cluster);

// Standbys run, and none has taken over for longer than a failover takes.
std::optional<Cause> noSafeStandby(const api::ScalableApp& app, const DatabaseCluster& cluster,
                                   base::WallTime now);

// When noSafeStandby() may report a cause although nothing else has changed.
std::optional<std::chrono::milliseconds> untilCausesChange(const api::ScalableApp& app,
                                                           base::WallTime now);

}  // namespace plan
