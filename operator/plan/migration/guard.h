// The steps of `migration.guard`. The primaries do the work (operator/patroni/guard).
//
//   Arming     a Job is due: they install the commit check, and get the password of the Job's login
//   Waiting    they wait for long transactions, for at most a minute
//   Running    Jobs are created, and the primaries watch them
//   Disarming  the Jobs have ended: the primaries say what they have found, and remove the check
//
// Settings and Jobs follow the record of the last status, so a step is written before it acts.
// Thread safety: pure functions.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "plan/database/bundle.h"
#include "plan/migration/guard_record.h"
#include "plan/tier.h"

namespace plan {

// `accept` names the release of the spec.
bool isAccepted(const api::ScalableApp& app);

// By cluster, for those that have data of the application. Empty: no primary answers.
std::map<int64_t, std::optional<contract::Tags>> tagsOfPrimaries(const api::ScalableApp& app,
                                                                 const Observed& observed);

GuardRecord nextGuardRecord(const api::ScalableApp& app, const Observed& observed);

// Empty: no Job may be created now. An empty text: it runs without a guard.
std::optional<std::string> runForNewJob(const api::ScalableApp& app, const Observed& observed);

// Copies the final record to the Jobs, where it outlasts the status and later releases.
void recordVerdict(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

// Tier::recover: the record of the spec's release, from its Jobs.
void recoverGuard(const api::ScalableApp& app, const Observed& observed, api::Remembered& out);

}  // namespace plan
