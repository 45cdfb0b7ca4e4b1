#include "plan/migration/retry.h"

#include <algorithm>
#include <array>

#include "base/decimal.h"
#include "plan/backup/repository.h"
#include "plan/common/annotations.h"
#include "plan/common/job_runs.h"
#include "plan/common/maintenance.h"
#include "plan/common/servers_ready.h"
#include "plan/failures.h"
#include "plan/migration/guard_record.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;
using namespace std::chrono_literals;

// The longest delay between a client losing a server and the tier's condition showing that loss.
constexpr auto kDetectionDelay = 60s;
constexpr auto kBackoffStep = 10s;

// The errors of PostgreSQL, Redis, RabbitMQ and their drivers when a server is down or no longer
// the primary. A failed migration's log is searched for them, because a switchover can be too short
// to show in the application's status conditions.
constexpr std::array kConnectionErrors{"connection refused",
                                       "connection reset",
                                       "connection timed out",
                                       "connection terminated",
                                       "connection_forced",
                                       "econnrefused",
                                       "econnreset",
                                       "no route to host",
                                       "server closed the connection",
                                       "terminating connection",
                                       "the database system is",
                                       "in a read-only transaction",
                                       "against a read only replica"};

bool logBlamesServer(const std::vector<std::string>& lines) {
    return std::ranges::any_of(lines, [](const std::string& line) {
        return std::ranges::any_of(kConnectionErrors,
                                   [&](const char* words) { return contains(line, words); });
    });
}

// Returns whether a server was unavailable while the Job ran. A Job is created only while all
// servers are ready, so any later transition of their conditions means an outage.
bool serverWasAway(const ScalableApp& app, const Json& job, base::WallTime failedAt) {
    base::WallTime created;
    if (!base::parseTime(textAt(job, "/metadata/creationTimestamp"), created)) {
        return false;
    }
    return std::ranges::any_of(tiers(), [&](const Tier& tier) {
        const auto* condition = api::findCondition(app.status.conditions, tier.condition);
        base::WallTime changed;
        return tier.bindings != nullptr && condition != nullptr &&
               base::parseTime(condition->lastTransitionTime, changed) && changed > created &&
               changed <= failedAt + kDetectionDelay;
    });
}

std::optional<base::WallTime> failureTime(const Json& job, const std::vector<const Json*>& pods) {
    const auto* program = failedContainer(pods, false);
    const auto* failed = endedAs(job, "Failed");
    base::WallTime out;
    bool known =
        (program != nullptr &&
         base::parseTime(textAt(*program, "/state/terminated/finishedAt"), out)) ||
        (failed != nullptr && base::parseTime(textAt(*failed, "/lastTransitionTime"), out));
    return known ? std::optional(out) : std::nullopt;
}

}  // namespace

bool migrationMayStart(const ScalableApp& app, const Observed& observed) {
    return !app.hold.awaitsStop && maintenanceWaitsFor(app, observed).empty() &&
           !firstReleaseAwaitsBackups(app, observed) && serversAreReady(app, observed);
}

std::optional<int64_t> retriesBefore(const Json& job) {
    auto note = annotationOf(job, kRetriesAnnotation);
    return note.empty() ? std::nullopt : std::optional(base::leadingNumber(note).value_or(0));
}

int64_t retriesSoFar(const ScalableApp& app) {
    // The count is 0 after a final failure, because a user's next attempt is not a retry.
    const auto* migrated = api::findCondition(app.status.conditions, "Migrated");
    if (app.status.migration->job != migrationName(app) ||
        (migrated != nullptr &&
         (migrated->reason == "MigrationFailed" || isReasonOfGuard(migrated->reason)))) {
        return 0;
    }
    return app.status.migration->retries;
}

std::optional<base::WallTime> retryTime(const ScalableApp& app, const Json& job,
                                        const Observed& observed) {
    auto pods = podsOfJob(job, observed);
    auto before = retriesBefore(job);
    auto failedAt = failureTime(job, pods);
    if (!before || *before >= kMaxMigrationRetries || !failedAt) {
        return std::nullopt;
    }
    // `migration.guard` stops a harmful migration by ending its database session. In the Job's log,
    // that looks like a server outage, so the guard's findings are checked first. A migration that
    // the guard stopped is retried only if it was waiting for a lock.
    const auto guard = guardRecordOf(app);
    const auto* stop = stopOf(guard, job);
    if (awaitsVerdict(guard, job) || (stop != nullptr && stop->reason != kMigrationBlocked)) {
        return std::nullopt;
    }
    // If the status already counts this retry, do not look for the outage again. Its evidence may
    // be gone, because the pod's log was deleted or the server's condition has changed again.
    bool decided = stop != nullptr || retriesSoFar(app) > *before;
    if (!decided && !serverWasAway(app, job, *failedAt) &&
        !logBlamesServer(lastLogLines(app, pods))) {
        return std::nullopt;
    }
    return *failedAt + kBackoffStep * (*before + 1);
}

}  // namespace plan
