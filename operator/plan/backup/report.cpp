#include "plan/backup/report.h"

#include "base/text.h"
#include "plan/common/children.h"
#include "plan/common/polls.h"
#include "plan/common/region.h"
#include "plan/common/requeue.h"

namespace plan::backups {
namespace {

using base::Json;
using base::textAt;
using namespace std::chrono_literals;

// The time that a scheduled Job may need to get a node and pull its image.
constexpr auto kStartGrace = 10min;
constexpr auto kClockSkew = 1min;

}  // namespace

std::string messageAt(const Json& object, const char* pointer) {
    return base::oneLine(base::cutUtf8(textAt(object, pointer), kLongestMessage));
}

std::optional<base::WallTime> timeIn(std::string_view text) {
    base::WallTime out;
    return base::parseTime(text, out) ? std::optional(out) : std::nullopt;
}

std::optional<Json> reportOf(const char* poll, const Cluster& db, const Observed& observed) {
    for (const auto& [pod, answer] : answersTo(observed, poll)) {
        auto report = base::parseJson(answer->body);
        if (report && textAt(*report, "/id") == repositorySettings(db).id) {
            return std::make_optional<Json>(std::move(report).value());
        }
    }
    return std::nullopt;
}

std::optional<Cause> reportedProblem(const Json& report) {
    if (!report.contains("problem")) {
        return std::nullopt;
    }
    Cause out{.reason = "BackupFailed",
              .subject = "",
              .detail = messageAt(report, "/problem/message"),
              .since = ""};
    for (const char* known : {"RepositoryUnavailable", "SecretMissing", "WrongPassphrase"}) {
        out.reason = textAt(report, "/problem/reason") == known ? known : out.reason;
    }
    return out;
}

std::optional<Cause> overdue(const Cluster& db, const Observed& observed, const Schedule& schedule,
                             std::optional<base::WallTime>& missedSince,
                             std::optional<std::chrono::milliseconds>& requeueAfter) {
    const auto started = timeIn(schedule.lastStartedAt);
    if (!started || schedule.running) {
        return std::nullopt;
    }
    // The extra hour keeps a daily backup with a retention of one day from counting as overdue.
    auto due = *started + 24h * db.spec.backup->retentionDays + 1h;
    std::string why = "is older than `retentionDays`: shorten `database.backup.schedule`";
    const auto* cronJob = findChild(observed, "CronJob", schedule.cronJob);
    const auto scheduled = cronJob == nullptr ? base::WallTime() : lastScheduleOf(*cronJob);
    if (scheduled > *started + kClockSkew) {
        // The CronJob was due, but no backup started. kStartGrace counts from the first such missed
        // run. Counted from the latest one, it would never expire on a frequent schedule.
        const auto& before = schedule.missedSince;
        const auto missed = before && *before > *started ? *before : scheduled;
        missedSince = missed;
        due = missed + kStartGrace;
        why = "is from before the scheduled run of " + base::formatTime(missed);
    }
    if (observed.now < due) {
        sooner(requeueAfter, untilAfter(due, observed.now));
        return std::nullopt;
    }
    return Cause{
        .reason = "BackupOverdue",
        .subject = "",
        .detail = "the last " + schedule.what + ", of " + base::formatTime(*started) + ", " + why,
        .since = ""};
}

}  // namespace plan::backups
