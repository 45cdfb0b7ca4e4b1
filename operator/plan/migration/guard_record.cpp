#include "plan/migration/guard_record.h"

#include <algorithm>
#include <array>

#include "plan/common/annotations.h"
#include "plan/database/sharding/bindings.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

constexpr std::array kGuardSteps{"", "Arming", "Waiting", "Running", "Disarming", "Done"};

// Returns whether a Job may use this database. A shard's Job uses one, and the release's Job any.
bool worksIn(const Json& job, const std::string& database) {
    const auto& variables = base::arrayAt(job, "/spec/template/spec/containers/0/env");
    return std::ranges::none_of(variables, [&](const Json& variable) {
        return base::viewAt(variable, "/name") == "DATABASE_SHARD" &&
               std::string(kShardPrefix) + textAt(variable, "/value") != database;
    });
}

}  // namespace

bool GuardRecord::awaitsVerdict(const Json& ofJob) const {
    return isUnderWay() && guardRunOf(ofJob) == run;
}

const GuardFinding* GuardRecord::stopOf(const Json& ofJob) const {
    const GuardFinding* out = nullptr;
    for (const auto& finding : findings) {
        // Any other reason takes precedence over kMigrationBlocked, because a retry would meet it
        // again.
        if (!finding.accepted && finding.run == guardRunOf(ofJob) &&
            worksIn(ofJob, finding.database) &&
            (out == nullptr || out->reason == kMigrationBlocked)) {
            out = &finding;
        }
    }
    return out;
}

const char* nameOfStep(GuardStep step) {
    return kGuardSteps.at(static_cast<size_t>(step));
}

bool isReasonOfGuard(const std::string& reason) {
    return reason == kMigrationBlocked || reason == kMigrationBlocks ||
           reason == kMigrationBreaksRelease;
}

std::string guardRunOf(const Json& job) {
    return annotationOf(job, kGuardRunAnnotation);
}

GuardRecord guardRecordIn(const Json& status) {
    const auto* step = std::ranges::find(kGuardSteps, base::viewAt(status, "/step"));
    if (step == kGuardSteps.end()) {
        return {};
    }
    GuardRecord out{.job = textAt(status, "/job"),
                    .run = textAt(status, "/run"),
                    .step = static_cast<GuardStep>(step - kGuardSteps.begin()),
                    .statements = base::intAt(status, "/statements").value_or(0),
                    .unchecked = base::intAt(status, "/unchecked").value_or(0),
                    .periodSeconds = base::intAt(status, "/periodSeconds").value_or(0),
                    .unenforced = textAt(status, "/unenforced"),
                    .breaksPrevious = base::boolAt(status, "/breaksPrevious").value_or(false)};
    if (base::WallTime since; base::parseTime(textAt(status, "/since"), since)) {
        out.since = since;
    }
    for (const auto& item : base::arrayAt(status, "/findings")) {
        out.findings.push_back({.run = textAt(item, "/run"),
                                .database = textAt(item, "/database"),
                                .reason = textAt(item, "/reason"),
                                .message = textAt(item, "/message"),
                                .accepted = base::boolAt(item, "/accepted").value_or(false)});
    }
    return out;
}

Json statusOfGuard(const GuardRecord& record) {
    Json out{{"job", record.job},
             {"step", nameOfStep(record.step)},
             {"since", base::formatTime(record.since)},
             {"statements", record.statements},
             {"unchecked", record.unchecked},
             {"periodSeconds", record.periodSeconds}};
    if (!record.run.empty()) {
        out["run"] = record.run;
    }
    if (!record.unenforced.empty()) {
        out["unenforced"] = record.unenforced;
    }
    if (record.breaksPrevious) {
        out["breaksPrevious"] = true;
    }
    for (const auto& finding : record.findings) {
        out["findings"].push_back({{"run", finding.run},
                                   {"database", finding.database},
                                   {"reason", finding.reason},
                                   {"message", finding.message},
                                   {"accepted", finding.accepted}});
    }
    return out;
}

}  // namespace plan
