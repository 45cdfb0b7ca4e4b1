// Whether a failed migration runs again by itself: when a server was unavailable while it ran, or
// when the guard ended it in the queue for a lock.
//
//   if (auto time = plan::retryTime(app, job, observed)) { ... replace the Job from then on ... }
//
// A retry is a new Job of the same name. The Job's annotation says how many retries came before it,
// and `status.migration.retries` carries the count from one Job to the next. Thread safety: pure.
#pragma once

#include <cstdint>
#include <optional>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kRetriesAnnotation = "scalableapp.dev/retries";
inline constexpr int64_t kMaxMigrationRetries = 3;

// The database, cache and queue of the application serve, and a requested maintenance is in force.
bool migrationMayStart(const api::ScalableApp& app, const Observed& observed);

// Empty for a Job of an operator that did not retry.
std::optional<int64_t> retriesBefore(const base::Json& job);

// For the Job that is created next.
int64_t retriesSoFar(const api::ScalableApp& app);

// Empty if the migration has not failed, or if its failure is final.
std::optional<base::WallTime> retryTime(const api::ScalableApp& app, const base::Json& job,
                                        const Observed& observed);

}  // namespace plan
