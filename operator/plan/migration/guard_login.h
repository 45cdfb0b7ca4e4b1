// The login of a guarded migration. It acts as the application's, and marks the Job's sessions with
// any driver. PostgreSQL accepts it only while the guard is armed.
//
//   plan::putUnderGuard(app, record.run, job);
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

std::string guardedSecretName(const api::ScalableApp& app);

// False while the application uses the source of an import.
bool isBoundToOwnDatabase(const api::ScalableApp& app);

// The spec sets DATABASE_URL for the Job to something that has another login.
bool hasOwnDatabaseUrl(const api::ScalableApp& app);

// Replaces every reference to the application's Secret, also those of the user. Requires
// `migration.guard`.
void putUnderGuard(const api::ScalableApp& app, const std::string& run, base::Json& job);

// The Secret for the Jobs of `out` and those that exist, and the password for primaries that ask.
void addGuardLogin(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
