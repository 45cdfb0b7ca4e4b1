// The steps of `migration.guard`. The database primaries do the work (operator/patroni/guard).
//
//   Arming     a Job is due: the primaries install the commit check and get the Job's password
//   Waiting    the primaries wait for long transactions, for at most a minute
//   Running    Jobs are created, and the primaries watch them
//   Disarming  the Jobs have ended: the primaries report their findings and remove the check
//
// Settings and Jobs follow the last status, so each step is recorded before it takes effect.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "plan/database/bundle.h"
#include "plan/migration/guard_record.h"
#include "plan/tier.h"

namespace plan {

// Returns whether `migration.guard.accept` names the image of the spec's release.
bool isAccepted(const api::ScalableApp& app);

// Returns the primary's tags for each database cluster that has data of the application. An entry
// is empty if no primary of that cluster responds.
std::map<int64_t, std::optional<contract::Tags>> tagsOfPrimaries(const api::ScalableApp& app,
                                                                 const Observed& observed);

GuardStatus nextGuardRecord(const api::ScalableApp& app, const Observed& observed);

// Returns the guard's run id for a new Job, or an empty string for an unguarded Job. Returns
// nullopt if no Job may be created now.
std::optional<std::string> runForNewJob(const api::ScalableApp& app, const Observed& observed);

// Copies the final record to the Jobs, where it outlasts the status and later releases.
void recordVerdict(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

// Implements Tier::recover: rebuilds the guard's record for the spec's release from its Jobs.
void recoverGuard(const api::ScalableApp& app, const Observed& observed, api::AppStatus& out);

}  // namespace plan
