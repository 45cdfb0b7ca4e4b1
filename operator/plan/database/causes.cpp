#include "plan/database/causes.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <tuple>

#include "api/condition.h"
#include "api/object.h"
#include "plan/common/requeue.h"
#include "plan/database/names.h"
#include "plan/database/parameters.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

// A standby needs some seconds to connect after its start and after a failover.
constexpr std::chrono::seconds kTimeToConnect{20};

// Returns the time by which the standbys should have connected, counted from when DatabaseReady
// became False. Returns nothing unless that condition is False.
std::optional<base::WallTime> endOfTimeToConnect(const api::ScalableApp& app) {
    const auto* ready = api::findCondition(app.status.conditions, kDatabaseCondition);
    base::WallTime since;
    const bool isDown = ready != nullptr && ready->status == api::kFalse &&
                        base::parseTime(ready->lastTransitionTime, since);
    return isDown ? std::optional(since + kTimeToConnect) : std::nullopt;
}

}  // namespace

std::optional<std::chrono::milliseconds> untilCausesChange(const api::ScalableApp& app,
                                                           base::WallTime now) {
    const auto end = endOfTimeToConnect(app);
    return end && now < *end ? std::optional(untilAfter(*end, now)) : std::nullopt;
}

std::optional<Cause> fullDisk(const Cluster& db, const DatabaseCluster& cluster) {
    for (const auto& member : cluster.members) {
        if (member.tags.diskFull) {
            return Cause{.reason = "DiskFull",
                         .subject = "data-" + member.name,
                         .detail =
                             "less than 32 MiB are free: raise `database.storage.sizeGiB`, "
                             "which is " +
                             std::to_string(db.spec.storage.sizeGiB),
                         .needsHelp = true};
        }
    }
    return std::nullopt;
}

std::optional<Cause> stoppedWrites(const Cluster& db, const DatabaseCluster& cluster) {
    const auto* primary = cluster.primary();
    if (primary == nullptr || !primary->tags.archive ||
        !primary->tags.archive->refusesWritesSince) {
        return std::nullopt;
    }
    const auto full = std::ranges::find_if(
        cluster.members, [](const DatabaseMember& one) { return one.tags.walFillsVolume; });
    return Cause{
        .reason = "WritesStopped",
        .detail =
            "the primary refuses writes, because WAL that waits for the backup repository "
            "nearly fills the volume of " +
            (full == cluster.members.end() ? primary->name : full->name) +
            ". Writes resume when the repository has taken it. To resume now, raise "
            "`database.storage." +
            (db.spec.maxSizeGiB ? "sizeGiB` and `maxSizeGiB` above the size of the PVCs"
                                : "sizeGiB`") +
            ", or set `database.backup.whenStalled` to KeepServing, which discards that WAL"};
}

std::optional<Cause> unknownTimeZone(const api::Database& database,
                                     const DatabaseCluster& cluster) {
    // A rejected time zone counts only while the spec still has it, because a database pod keeps
    // reporting it for a moment after a correction.
    for (const auto& member : cluster.members) {
        api::NameValue rejected{"timezone", member.tags.unknownTimeZone};
        if (std::ranges::contains(database.parameters, rejected)) {
            return invalidParameter(rejected,
                                    "write a time zone that `database.image` knows, such as UTC "
                                    "or Europe/Berlin");
        }
    }
    return std::nullopt;
}

std::optional<Cause> stoppedServer(const DatabaseCluster& cluster) {
    for (const auto& member : cluster.members) {
        if (member.state == "start failed" || member.state == "crashed") {
            return Cause{.reason = "PostgreSQLDown",
                         .subject = member.name,
                         .detail = "PostgreSQL does not start: see `kubectl logs " + member.name +
                                   "`, and revert the last change of `database.parameters`"};
        }
    }
    return std::nullopt;
}

std::optional<Cause> brokenLogin(const Cluster& db, const DatabaseCluster& cluster) {
    const auto* primary = cluster.primary();
    if (primary == nullptr) {
        return std::nullopt;
    }
    const std::string psql = "`kubectl scalableapp psql " + pluginArguments(db) + " -- ";
    const std::string secret = "the Secret `" + databaseBindingName(db.app) + "`";
    const std::map<std::string, std::string> details{
        {"DatabaseMissing", "the database in " + secret +
                                " does not exist; to create an empty one: " + psql +
                                "-d postgres -c 'create database app owner app'`"},
        {"LoginFailed", "PostgreSQL refuses the login in " + secret +
                            "; restore its `username`, or allow the login again: " + psql +
                            "-c 'alter role app login; grant connect on database app to app'`"},
        {"ReadOnly",
         "the application's transactions are read-only; find the setting "
         "`default_transaction_read_only` and reset it: " +
             psql + "-c '\\drds'`"},
        {"LoginTimedOut",
         "logins to " + primary->name +
             " take more than 5 s; check its CPU and volume, and what they wait for: " + psql +
             "-d postgres -c 'select * from pg_locks where not granted'`"},
        {kTooManyConnections,
         "PostgreSQL on " + primary->name + " refuses new connections; " +
             (db.spec.pooler ? "use smaller connection pools"
                             : "add `database.pooler` with `mode: Transaction`") +
             ", or raise `max_connections` in `database.parameters`"}};
    if (cluster.follows && primary->tags.login == "LoginFailed") {
        return Cause{.reason = primary->tags.login,
                     .detail = secret +
                               " has another password than the primary region: apply the output "
                               "of `kubectl scalableapp region secret " +
                               db.app.name + "` from there"};
    }
    auto found = details.find(primary->tags.login);
    if (found == details.end()) {
        return std::nullopt;
    }
    return Cause{.reason = found->first, .detail = found->second};
}

std::optional<Cause> lostData(const Cluster& db, const DatabaseCluster& cluster, int64_t size) {
    if (std::ssize(cluster.members) < size ||
        !std::ranges::all_of(cluster.members,
                             [](const DatabaseMember& one) { return one.tags.noData; })) {
        return std::nullopt;
    }
    const auto scope = db.writeName();
    return Cause{.reason = "DataMissing",
                 .detail =
                     "the database had data, and every member's volume is empty; restore a "
                     "PVC, or start with an empty database: `kubectl -n " +
                     db.app.namespace_ + " delete endpoints " + scope + " " + scope + "-sync " +
                     scope + "-config`",
                 .needsHelp = true};
}

std::optional<Cause> stalledStandby(const api::ScalableApp& app, const DatabaseCluster& cluster) {
    auto stalled = std::ranges::find_if(cluster.members,
                                        [](const DatabaseMember& one) { return one.tags.stalled; });
    if (stalled == cluster.members.end() || cluster.primary() == nullptr) {
        return std::nullopt;
    }
    return Cause{.reason = "StandbyCannotFollow",
                 .subject = stalled->name,
                 .detail = "it receives no WAL from " + cluster.primary()->name +
                           " and serves no reads; if that WAL was removed, it clones the primary "
                           "again by itself; otherwise see `kubectl -n " +
                           app.namespace_ + " logs " + stalled->name + "`"};
}

std::optional<Cause> stalledReplay(const api::ScalableApp& app, const DatabaseCluster& cluster) {
    const auto stalled = std::ranges::find_if(
        cluster.members, [](const DatabaseMember& one) { return one.tags.replayStalled; });
    if (stalled == cluster.members.end()) {
        return std::nullopt;
    }
    return Cause{.reason = "ReplayStalled",
                 .subject = stalled->name,
                 .detail =
                     "the standby stopped replaying WAL, and serves no reads until it has "
                     "caught up; check its volume, or restart it: `kubectl -n " +
                     app.namespace_ + " delete pod " + stalled->name + "`"};
}

std::optional<Cause> noSafeStandby(const api::ScalableApp& app, const DatabaseCluster& cluster,
                                   base::WallTime now) {
    const auto connected = endOfTimeToConnect(app);
    const bool regionObjects = std::ranges::any_of(cluster.members, [](const auto& member) {
        return member.tags.region && member.tags.region->writable == false;
    });
    if (cluster.hasLeader() || regionObjects || !connected || now < *connected) {
        return std::nullopt;
    }
    const DatabaseMember* best = nullptr;
    auto rank = [](const DatabaseMember& member) {
        return std::tuple(member.timeline, member.lagBytes >= 0, -member.lagBytes);
    };
    for (const auto& member : cluster.members) {
        // The first member of a new cluster also runs without a leader, but has no timeline yet.
        const bool standby = member.state == "running" && member.timeline > 0;
        if (standby && (best == nullptr || rank(member) > rank(*best))) {
            best = &member;
        }
    }
    if (best == nullptr) {
        return std::nullopt;
    }
    return Cause{.reason = "NoSafeStandby",
                 .detail =
                     "no standby is known to have the last commits, so the database waits "
                     "for its primary; if that is gone for good: `kubectl -n " +
                     app.namespace_ + " annotate --overwrite pod " + best->name + " " +
                     kPromoteAnnotation + "=" + kAcceptDataLoss + "`"};
}

}  // namespace plan
