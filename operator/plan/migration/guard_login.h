// The database login of a guarded migration. It acts as the application's login, and identifies the
// Job's sessions with any driver. PostgreSQL accepts the login only while the guard is armed.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

std::string guardedSecretName(const api::ScalableApp& app);

// Returns whether the application uses its own database, and not the source of an import.
bool isBoundToOwnDatabase(const api::ScalableApp& app);

// Returns whether the spec gives the Job a DATABASE_URL with another login.
bool hasOwnDatabaseUrl(const api::ScalableApp& app);

// Makes a Job use the guarded login, by replacing every reference to the application's database
// Secret, even the user's own. Requires `migration.guard`.
void putUnderGuard(const api::ScalableApp& app, const std::string& run, base::Json& job);

// Adds the login's Secret for planned and existing Jobs, and sends the password to the primaries
// that need it.
void addGuardLogin(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
