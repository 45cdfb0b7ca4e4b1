#include "plan/migration/guard_login.h"

#include <algorithm>

#include "plan/common/job_runs.h"
#include "plan/migration/guard.h"
#include "plan/pod/bindings.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// The database user of a migration with `migration.guard`, as in operator/patroni/logins.py. The
// hyphen prevents a clash with the spec's roles, whose names cannot have one.
constexpr const char* kGuardedUser = "app-migration";
constexpr const char* kGuardedPurpose = "migration";

}  // namespace

std::string guardedSecretName(const ScalableApp& app) {
    return databaseSecretName(app) + "-migration";
}

bool isBoundToOwnDatabase(const ScalableApp& app) {
    return std::ranges::any_of(tiers(), [&](const Tier& tier) {
        return tier.bindings != nullptr && tier.wanted(app) &&
               std::ranges::any_of(tier.bindings(app), [&](const Binding& binding) {
                   return binding.secret == databaseBindingName(app) ||
                          binding.directSecret == databaseBindingName(app);
               });
    });
}

bool hasOwnDatabaseUrl(const ScalableApp& app) {
    for (const auto* variables : {&app.migration->settings.env, &app.web.env, &app.env}) {
        const auto found = std::ranges::find(*variables, "DATABASE_URL", &api::EnvVar::name);
        if (found != variables->end()) {
            return found->secretKeyRef ? found->secretKeyRef->name != databaseBindingName(app) &&
                                             found->secretKeyRef->name != poolerName(app)
                                       : !found->value.value_or("").contains("$(");
        }
    }
    return false;
}

void putUnderGuard(const ScalableApp& app, const std::string& run, Json& job) {
    replaceSecret(job["spec"]["template"], databaseBindingName(app), guardedSecretName(app));
    auto& annotations = job["metadata"]["annotations"];
    annotations[kGuardRunAnnotation] = run;
    // A Job is replaced when its hash changes, and this annotation puts `migration.guard` into the
    // hash. So changing those settings retries a migration that the guard has stopped.
    annotations["scalableapp.dev/guard"] =
        isAccepted(app)
            ? "accept"
            : "maxBlockSeconds=" + std::to_string(app.migration->guard->maxBlockSeconds);
}

void addGuardLogin(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    const auto record = guardRecordOf(app);
    if (!app.database || !record.isArmed()) {
        return;
    }
    const auto jobs = jobsOf(observed, kMigrationTier);
    if (!out.objects.empty() || std::ranges::any_of(jobs, [&](const Json* job) {
            return !isFinished(*job) && !isUnderWay(*job, observed);
        })) {
        out.secrets.push_back(loginSecret(app, {.secret = guardedSecretName(app),
                                                .tier = kDatabaseTier,
                                                .host = hostOf(app, databaseWriteName(app)),
                                                .readHost = hostOf(app, databaseReadName(app)),
                                                .user = kGuardedUser,
                                                .purpose = kGuardedPurpose}));
    }
    for (const auto& [cluster, tags] : tagsOfPrimaries(app, observed)) {
        if (!tags || !tags->guard || tags->guard->id != record.run ||
            tags->guard->step != "NeedsPassword") {
            continue;
        }
        if (auto command =
                passwordCommand(clusterOf(app, cluster), observed, kGuardedUser, kGuardedPurpose)) {
            out.commands.push_back(std::move(*command));
        }
    }
}

}  // namespace plan
