// What the operator wrote into the status and needs again for its next plan.
//
//   const api::Remembered before = api::parseRemembered(status);
//   if (before.cluster(2).backup.exists) { ... }
//
// Any of it may be missing, because a resource that is restored or created again has no status.
// Members of the type Json are only written back or compared. Thread safety: plain values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json.h"

namespace api {

struct FailedUpgrade {
    int64_t to = 0;
    std::string image;
    std::string message;
};

struct RememberedDatabase {
    int64_t timeline = 0;  // 0: no primary was seen
    int64_t majorVersion = 0;
    int64_t keptMajorVersion = 0;
    std::optional<FailedUpgrade> failedUpgrade;
    std::string importStep;
    base::Json import;
    std::vector<std::string> secrets;                // of further logins, which were created
    std::map<std::string, std::string> divergedWal;  // its path or nothing, for each listed member
};

struct RememberedBackup {
    bool exists = false;  // at least one has finished
    std::string location;
    std::optional<base::WallTime> missedSince;
    base::Json summary;
    base::Json rehearsal;
};

struct RememberedCluster {
    bool listed = false;  // in `status.sharding.clusters`, which also has the next two
    bool ready = false;
    bool empty = false;
    RememberedDatabase database;
    RememberedBackup backup;
};

// A shard, or one of `database.databases` that the mover knows.
struct Shard {
    std::string name;
    std::optional<int64_t> cluster = {};  // empty: it has not been created, or is lost
    bool inApp = false;                   // its name still leads to the database `app`
    int64_t moves = 0;
    std::optional<int64_t> sizeMiB = {};
    std::optional<int64_t> transactionsPerSecond = {};

    bool needsMoveTo(int64_t target) const { return inApp || (cluster && *cluster != target); }
};

struct RememberedSharding {
    std::vector<Shard> map;  // empty until the mover has reported
    // Not in the status: databases that pods reach through the pooler, while `map` is empty.
    std::vector<std::string> routed;
    std::optional<bool> bound;
    bool named = false;
    bool migrationWaits = false;
    std::string heldFor;  // a migration
    std::string moving;   // a shard
    int64_t typeChanges = 0;
    std::string typeChangeSeenAt;
    base::Json lastMove;
    base::Json summary;
};

struct RememberedRegion {
    std::optional<bool> writable;
    std::optional<int64_t> term;
    int64_t forcedTerm = 0;
    bool handingOver = false;
    std::optional<base::WallTime> drainingSince;
    std::string migrated;  // the migration that has arrived with the data
    std::string peerPurge;
    std::string peerReleases;  // the verdicts of the other region's canary
    int64_t takeoverTerm = 0;  // in which this region last became the primary
    int64_t flushedTerm = 0;   // the last takeover after which Redis was emptied
    base::Json summary = base::Json::object();
};

struct RememberedOperation {
    std::string kind;
    std::string set;
    std::string step;
    std::string message;
    base::WallTime startedAt = {};
    base::WallTime deadline = {};
    std::map<std::string, std::string> parameters = {};
};

struct RememberedRelease {
    std::string image;
    std::string previousImage;
    std::string targetImage;
    std::vector<base::Json> history = {};  // `status.web.releases`, oldest first
};

struct RememberedMigration {
    std::string job;
    int64_t retries = 0;
    std::vector<std::string> lastLogLines;
    base::Json guard = base::Json::object();  // `status.migration.guard`
};

// A high share of 5xx responses at the load balancers.
struct RememberedErrors {
    base::WallTime since;
    base::WallTime seenAt;
    int64_t percent = 0;
};

struct UnattendedQueue {
    base::WallTime since;
    int64_t messages = 0;
};

struct Remembered {
    bool planned = false;                           // the status is the result of a plan
    std::map<int64_t, RememberedCluster> clusters;  // of the database, by number
    std::optional<bool> poolerBound;
    RememberedSharding sharding;
    RememberedRegion region;
    std::vector<RememberedOperation> operations;
    std::map<std::string, std::string> primaries;  // by the name of their set
    RememberedRelease release;
    std::optional<RememberedErrors> errors;
    RememberedMigration migration;
    base::Json canary = base::Json::object();           // `status.canary`
    base::Json bucket = base::Json::object();           // `status.bucket`
    base::Json copy = base::Json::object();             // `status.copy`
    base::Json scaling = base::Json::object();          // `status.web.scaling`
    std::map<std::string, UnattendedQueue> unattended;  // by worker
    bool hadJobs = false;                               // scheduled, or finishing a run
    std::vector<std::string> warnings;                  // their messages, only to compare

    // With the defaults if nothing is known of it.
    const RememberedCluster& cluster(int64_t number) const;
};

Remembered parseRemembered(const base::Json& status);

}  // namespace api
