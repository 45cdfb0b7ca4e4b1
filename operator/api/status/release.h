// The status of releases: their history, the migration, and the steps of `Recreate`. release.cpp describes each field.
#pragma once

#include "api/status/cause.h"

namespace api {

SA_WORDS(MigrationState, Pending, Failed, Completed, BreaksPrevious);
SA_WORDS(ReleaseOutcome, Migrating, RollingOut, Released, MigrationFailed, Withdrawn, RolledBack,
         Superseded);
SA_WORDS(ReleaseHold, Migration, RefusedTier, Canary, Recreate);

struct ReleaseEntry {
    int64_t number = 0;
    std::string image = {};
    std::optional<std::vector<std::string>> changes = {};
    int64_t returnsTo = 0;
    std::optional<MigrationState> migration = {};
    std::optional<ReleaseOutcome> outcome = {};
    std::optional<ReleaseHold> heldBy = {};
    Part<CauseStatus> cause = {};
    std::optional<base::WallTime> startedAt = {};
    std::optional<base::WallTime> servedAt = {};
    std::optional<base::WallTime> finishedAt = {};

    // Whether the release has served and has not been rolled back.
    bool isGood() const { return outcome == ReleaseOutcome::Released; }
    // Returns when the release was first rolled out completely, also for an entry without
    // `servedAt`. `next` is the entry after this one, or null.
    std::optional<base::WallTime> firstServedAt(const ReleaseEntry* next = nullptr) const;
    void declare(StatusFields& f);
};

SA_WORDS(RecreateStep, Pulling, FinishingJobs, StoppingWorkers, StoppingWeb, Migrating, Starting);
SA_WORDS(RollbackSafety, Safe, MayNeedRestore);

struct RecreateStatus {
    std::optional<RecreateStep> step = {};
    bool interrupted = false;
    std::optional<base::WallTime> stoppedAt = {};
    std::optional<RollbackSafety> rollback = {};
    void declare(StatusFields& f);
};

SA_WORDS(GuardStep, Arming, Waiting, Running, Disarming, Done);

struct GuardFinding {
    std::string run = {};
    std::string database = {};
    std::string reason = {};
    std::string message = {};
    bool accepted = false;

    bool operator==(const GuardFinding&) const = default;
    void declare(StatusFields& f);
};

// A run of the guard lasts from arming to disarming, and covers one attempt with the Jobs of all
// shards.
struct GuardStatus {
    std::string job = {};
    std::string run = {};  // empty if the migration could not be guarded
    std::optional<GuardStep> step = {};
    base::WallTime since = {};
    int64_t statements = 0;
    int64_t unchecked = 0;
    int64_t periodSeconds = 0;
    std::string unenforced = {};
    bool breaksPrevious = false;
    std::vector<GuardFinding> findings = {};  // also of the release's earlier runs, newest first

    bool isUnderWay() const { return step && step != GuardStep::Done; }
    // Whether the database members are instructed to guard the migration.
    bool isArmed() const { return isUnderWay() && step != GuardStep::Disarming; }
    void declare(StatusFields& f);
};

struct MigrationStatus {
    std::string job = {};
    std::string shards = {};
    int64_t retries = 0;
    std::vector<std::string> lastLogLines = {};
    Part<GuardStatus> guard = {};
    // Not stored. The name of the migration that a rollback returns to, whose Job is gone.
    std::string returnedTo = {};
    void declare(StatusFields& f);
};

}  // namespace api
