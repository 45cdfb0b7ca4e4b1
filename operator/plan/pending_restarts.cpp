#include "plan/pending_restarts.h"

#include <boost/algorithm/string/join.hpp>

#include "plan/common/requeue.h"
#include "plan/stateful/kept_template.h"

namespace plan {

PendingRestarts reportPendingRestarts(const api::ScalableApp& app,
                                      const std::vector<TierReport>& reports, base::WallTime now,
                                      api::Conditions& conditions) {
    constexpr const char* kRestartPending = "RestartPending";
    // A restart that stays pending beyond this time causes a warning, because new images carry
    // security fixes.
    constexpr std::chrono::days kLongestPending{30};
    std::vector<std::string> names;
    std::vector<std::string> commands;
    for (const auto& report : reports) {
        if (report.restartPending) {
            names.emplace_back(report.tier->name);
            commands.push_back(restartAdvice(app, report.tier->name));
        }
    }
    if (names.empty()) {
        api::removeCondition(conditions, kRestartPending);
        return {};
    }
    api::setCondition(conditions,
                      {.type = kRestartPending,
                       .status = api::kTrue,
                       .reason = "PodTemplateOutdated",
                       .message = boost::algorithm::join(names, ", ") +
                                  ": the operator has a newer pod template, which takes effect "
                                  "with the next change that restarts these pods, or with: " +
                                  boost::algorithm::join(commands, "; "),
                       .observedGeneration = app.generation,
                       .lastTransitionTime = ""},
                      now);
    auto since = now;
    base::parseTime(api::findCondition(conditions, kRestartPending)->lastTransitionTime, since);
    if (now < since + kLongestPending) {
        return {.warning = {}, .requeueAfter = untilAfter(since + kLongestPending, now)};
    }
    const api::WarningStatus overdue{
        .tier = names.front(),
        .reason = "RestartOverdue",
        .message =
            "a restart has been pending for more than 30 days, so pods may lack "
            "security fixes: " +
            restartPendingAdvice(app)};
    return {.warning = overdue, .requeueAfter = {}};
}

std::string restartPendingAdvice(const api::ScalableApp& app) {
    return "kubectl scalableapp restart " + app.name + " -n " + app.namespace_ + " --pending";
}

}  // namespace plan
