#include "cli/chaos/schedules.h"

#include <iostream>
#include <vector>

#include "base/text.h"
#include "chaos/controller/owned_runs.h"
#include "chaos/model/kinds.h"
#include "chaos/report/findings.h"
#include "chaos/report/report.h"
#include "chaos/report/schedule_history.h"
#include "cli/common/table.h"

namespace cli {
namespace {

std::string scheduleHistoryText(const base::Json& history) {
    std::string out;
    for (const auto& group : base::arrayAt(history, "/experiments")) {
        std::vector<std::vector<std::string>> rows{
            {"SCHEDULED", "RUN", "VERDICT", "REASON", "ERRORS", "WRITE GAP", "RECOVERY"}};
        for (const auto& entry : base::arrayAt(group, "/runs")) {
            rows.push_back(chaos::report::historyCells(entry));
        }
        out += (out.empty() ? "" : "\n") + base::oneLine(chaos::report::groupTitle(group)) + "\n" +
               alignedTable(rows);
        for (const auto& warning : chaos::report::historyWarnings(group)) {
            out += "Warning: " + base::oneLine(warning) + "\n";
        }
        out += chaos::report::findingsText(
            chaos::report::findingsOfRuns(base::arrayAt(group, "/runs")));
    }
    return out.empty() ? "no run has finished yet\n" : out;
}

std::string scheduleJunit(const base::Json& schedule, const std::vector<base::Json>& runs) {
    std::vector<base::Json> documents;
    for (const auto& one : runs) {
        if (api::statusIn<chaos::run::Status>(one).verdict &&
            chaos::report::isOfCurrentExperiment(one, schedule)) {
            documents.push_back(chaos::report::document(one));
        }
    }
    return chaos::report::junit(documents);
}

}  // namespace

int reportSchedule(const ChaosCluster& cluster, const std::string& name,
                   const std::string& format) {
    const kube::ObjectKey key{cluster.namespace_, name};
    const auto got = cluster.client.get(chaos::kChaosSchedules, key, {});
    if (!got) {
        return refuseChaos("ChaosSchedule " + key.str(), got.error());
    }
    const auto schedule = (*got)->json();
    const auto runs = chaos::schedule::ownedRuns(cluster.client, schedule, {});
    if (!runs) {
        return refuseChaos("ChaosRun of " + key.str(), runs.error());
    }
    const auto history = chaos::report::historyDocument(schedule, *runs);
    std::cout << (format == "text"    ? scheduleHistoryText(history)
                  : format == "html"  ? chaos::report::historyHtml(history)
                  : format == "junit" ? scheduleJunit(schedule, *runs)
                                      : render(history, format));
    return kOk;
}

}  // namespace cli
