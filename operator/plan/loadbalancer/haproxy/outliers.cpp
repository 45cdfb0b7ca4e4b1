#include "plan/loadbalancer/haproxy/outliers.h"
#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

// Returns whether suspect pods are tested and taken out, and not only reported. With SourceIPHash,
// a trial would move clients off their pod. With an external database, full connection slots are
// not reported, so a pod without a connection would look like a bad pod.
bool runsOutlierTrials(const HaproxyModel& model) {
    return model.outlierDetection && model.algorithm != api::Algorithm::SourceIPHash &&
           !model.hasExternalDatabase;
}

std::string luaRulesIf(bool wanted, const std::string& rules) {
    return wanted ? ".if feature(LUA)\n" + rules + ".endif\n" : "";
}

}  // namespace

std::string outlierMode(const HaproxyModel& model) {
    if (runsOutlierTrials(model)) {
        // With a database, a trial lasts longer, because full connection slots can also fail a
        // single pod. The operator needs up to 21 s to notice them and stop the trial, which begins
        // after 4 s.
        return std::string("    setenv OUTLIERS remove\n    set-var proc.sample_at int(0)\n") +
               (model.hasDatabase ? "    setenv SHORTEST_TRIAL_MS 18000\n" : "") +
               (model.algorithm == api::Algorithm::LeastConnections
                    ? "    setenv LEAST_CONNECTIONS yes\n"
                    : "");
    }
    return model.outlierDetection ? "    setenv OUTLIERS report\n" : "";
}

std::string outlierTrialRoute(const HaproxyModel& model) {
    return luaRulesIf(runsOutlierTrials(model),
                      "    use_backend %[var(txn.trial_backend)] if "
                      "{ date(0,ms),sub(proc.sample_at) -m int ge 0 } "
                      "{ lua.draw_sample -m int gt 0 }\n");
}

std::string outlierTrialRules(const HaproxyModel& model) {
    return luaRulesIf(runsOutlierTrials(model),
                      withoutComments(kLoadbalancerHaproxyOutlierTrialCfg));
}

std::string outlierReportRule(const HaproxyModel& model) {
    return luaRulesIf(model.outlierDetection,
                      "    http-request return status 200 content-type text/plain lf-string "
                      "%[lua.outliers] if { path /outliers }\n");
}

}  // namespace plan
