#include "plan/database/age.h"

#include <map>
#include <string>

namespace plan {
namespace {

bool isAgeWarning(const std::string& word) {
    return word == "TransactionIdsRunningOut" || word == "MultixactsRunningOut" ||
           word == "SequenceRunningOut";
}

std::map<std::string, double> ageWarningsIn(const api::AppStatus& status) {
    std::map<std::string, double> out;
    for (const auto& warning : status.warnings) {
        if (isAgeWarning(warning.reason)) {
            out[warning.reason] = 1;
        }
    }
    return out;
}

}  // namespace

void reportAge(const Cluster& db, const DatabaseCluster& cluster, TierState& out) {
    constexpr size_t kLongestAgeFinding = 700;
    const auto* primary = cluster.primary();
    if (primary == nullptr) {
        return;
    }
    const auto connect = ". To connect: kubectl scalableapp psql " + pluginArguments(db);
    for (const auto& finding : primary->tags.age) {
        const auto text = lineOf(finding.message, kLongestAgeFinding) + connect;
        if (isAgeWarning(finding.reason) || finding.reason == kVacuumHeldBack ||
            finding.reason == "ExtensionOutdated") {
            out.warnings.push_back({.reason = finding.reason, .message = text});
        } else if (finding.reason == "Wraparound") {
            out.cause = Cause{.reason = "Wraparound", .detail = text};
            out.serving = false;
            out.settled = false;
        }
    }
}

StatusMetric ageMetric() {
    return {"scalableapp_database_running_out",
            "1 while transaction IDs, multixacts or a sequence are running out.", "reason",
            ageWarningsIn};
}

}  // namespace plan
