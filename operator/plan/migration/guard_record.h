// `status.migration.guard` as a struct: the guard's progress with a migration, and its findings. A
// "run" lasts from arming to disarming, and covers one attempt with the Jobs of all shards.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "base/json.h"

namespace plan {

// the migration waited for a lock
inline constexpr const char* kMigrationBlocked = "MigrationBlocked";
inline constexpr const char* kMigrationBlocks = "MigrationBlocks";
inline constexpr const char* kMigrationBreaksRelease = "MigrationBreaksRelease";

inline constexpr const char* kGuardRunAnnotation = "scalableapp.dev/guard-run";  // a Job's run id

enum class GuardStep { None, Arming, Waiting, Running, Disarming, Done };

struct GuardFinding {
    std::string run;
    std::string database;
    std::string reason;
    std::string message;
    // true if the guard only reported this finding, and let the Job continue
    bool accepted = false;

    bool operator==(const GuardFinding&) const = default;
};

struct GuardRecord {
    std::string job = {};  // the migrationName() of the guarded release
    std::string run = {};  // the run's id; empty if the migration could not be guarded
    GuardStep step = GuardStep::None;
    base::WallTime since = {};
    int64_t statements = 0;
    int64_t unchecked = 0;
    int64_t periodSeconds = 0;
    std::string unenforced = {};
    bool breaksPrevious = false;
    // The findings of this run and of the release's earlier runs, newest first.
    std::vector<GuardFinding> findings = {};

    // Returns whether the database members are instructed to guard the migration.
    bool isArmed() const { return isUnderWay() && step != GuardStep::Disarming; }
    bool isUnderWay() const { return step != GuardStep::None && step != GuardStep::Done; }
    // Returns whether the findings about this Job may still be incomplete.
    bool awaitsVerdict(const base::Json& ofJob) const;
    // Returns the finding for which the guard stopped this Job, or null if it has not.
    const GuardFinding* stopOf(const base::Json& ofJob) const;
};

const char* nameOfStep(GuardStep step);
bool isReasonOfGuard(const std::string& reason);

// Returns the id of a Job's guard run, or an empty string if the Job is not guarded.
std::string guardRunOf(const base::Json& job);

GuardRecord guardRecordIn(const base::Json& status);
base::Json statusOfGuard(const GuardRecord& record);

// Returns the record in the last status.
inline GuardRecord guardRecordOf(const api::ScalableApp& app) {
    return guardRecordIn(app.remembered.migration.guard);
}

}  // namespace plan
