// Relates the guard's record, `status.migration.guard`, to the Jobs of a migration.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

using api::GuardFinding;
using api::GuardStatus;
using api::GuardStep;

// the migration waited for a lock
inline constexpr const char* kMigrationBlocked = "MigrationBlocked";
inline constexpr const char* kMigrationBlocks = "MigrationBlocks";
inline constexpr const char* kMigrationBreaksRelease = "MigrationBreaksRelease";

inline constexpr const char* kGuardRunAnnotation = "scalableapp.dev/guard-run";  // a Job's run id

// Returns whether the findings about this Job may still be incomplete.
bool awaitsVerdict(const GuardStatus& record, const base::Json& job);

// Returns the finding for which the guard stopped this Job, or null if it has not.
const GuardFinding* stopOf(const GuardStatus& record, const base::Json& job);

// Whether a finding with the reason kMigrationBlocked is about a deadlock.
bool isDeadlock(const GuardFinding& finding);

bool isReasonOfGuard(const std::string& reason);

// Returns the id of a Job's guard run, or an empty string if the Job is not guarded.
std::string guardRunOf(const base::Json& job);

// Returns the record in the last status, or an empty record if its step is unknown.
inline GuardStatus guardRecordOf(const api::ScalableApp& app) {
    const auto& guard = app.status.migration->guard;
    return guard->step ? *guard : GuardStatus{};
}

}  // namespace plan
