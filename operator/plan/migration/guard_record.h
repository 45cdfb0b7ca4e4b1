// `status.migration.guard`: how far the guard is with a release's migration, and what it has found.
//
//   const auto record = plan::guardRecordOf(app);
//   if (const auto* stop = record.stopOf(job)) { ... the guard has ended this Job's work ... }
//
// A run lasts from arming to disarming. It covers one attempt, with the Jobs of all shards.
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "base/json.h"

namespace plan {

inline constexpr const char* kMigrationBlocked = "MigrationBlocked";  // it waited for a lock itself
inline constexpr const char* kMigrationBlocks = "MigrationBlocks";
inline constexpr const char* kMigrationBreaksRelease = "MigrationBreaksRelease";

inline constexpr const char* kGuardRunAnnotation = "scalableapp.dev/guard-run";  // of a Job

enum class GuardStep { None, Arming, Waiting, Running, Disarming, Done };

struct GuardFinding {
    std::string run;
    std::string database;
    std::string reason;
    std::string message;
    bool accepted = false;  // it was only reported

    bool operator==(const GuardFinding&) const = default;
};

struct GuardRecord {
    std::string job = {};  // migrationName() of its release
    std::string run = {};  // empty: the migration could not be guarded
    GuardStep step = GuardStep::None;
    base::WallTime since = {};
    int64_t statements = 0;
    int64_t unchecked = 0;
    int64_t periodSeconds = 0;
    std::string unenforced = {};
    bool breaksPrevious = false;
    std::vector<GuardFinding> findings =
        {};  // the newest first, also of the release's earlier runs

    // The members are told to guard.
    bool isArmed() const { return isUnderWay() && step != GuardStep::Disarming; }
    bool isUnderWay() const { return step != GuardStep::None && step != GuardStep::Done; }
    // The findings about this Job may be incomplete.
    bool awaitsVerdict(const base::Json& ofJob) const;
    // Null: the guard has not stopped this Job.
    const GuardFinding* stopOf(const base::Json& ofJob) const;
};

const char* nameOfStep(GuardStep step);
bool isReasonOfGuard(const std::string& reason);

// Empty: the Job is not guarded.
std::string guardRunOf(const base::Json& job);

GuardRecord guardRecordIn(const base::Json& status);
base::Json statusOfGuard(const GuardRecord& record);

// As the last status has it.
inline GuardRecord guardRecordOf(const api::ScalableApp& app) {
    return guardRecordIn(app.remembered.migration.guard);
}

}  // namespace plan
