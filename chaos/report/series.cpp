#include "chaos/report/series.h"

#include <algorithm>
#include <format>

#include "chaos/model/experiment_status.h"
#include "chaos/report/findings.h"
#include "chaos/report/report.h"
#include "chaos/report/statistics.h"
#include "chaos/verdict/expectations.h"

namespace chaos::report {
namespace {

int64_t ordinalIn(const base::Json& run) {
    return base::intAt(run, "/spec/ordinal").value_or(1);
}

std::string seriesRow(const std::string& name, const std::string& result, const std::string& reason,
                      const std::string& recovery) {
    return std::format("{:31} {:13} {:19} {}\n", name, result, reason, recovery);
}

std::string proved(const Statistics& all) {
    auto out = std::format(
        "{} of {} judged runs were Resilient; at most {:.1f} % of such runs would not be, with 95 "
        "% confidence\n",
        all.resilient, all.judged, static_cast<double>(all.failureBoundPermille) / 10.0);
    if (all.inconclusive > 0) {
        out += std::to_string(all.inconclusive) + " inconclusive\n";
    }
    if (all.recovered > 0) {
        out += "recovered after " + verdict::seconds(all.p50Milliseconds) + " at the median, " +
               verdict::seconds(all.p95Milliseconds) + " at the 95th percentile, " +
               verdict::seconds(all.maxMilliseconds) + " at most";
        if (all.recovered < all.judged) {
            out += "; this leaves out " + std::to_string(all.judged - all.recovered) + " of " +
                   std::to_string(all.judged) + " runs, in which no recovery was observed";
        }
        out += "\n";
    }
    return out;
}

}  // namespace

base::Json seriesDocument(const base::Json& experiment, std::vector<base::Json> runs) {
    auto generation = base::intAt(experiment, "/metadata/generation").value_or(1);
    std::erase_if(runs, [&](const base::Json& run) {
        return base::intAt(run, "/spec/generation") != generation;
    });
    std::sort(runs.begin(), runs.end(),
              [](const base::Json& a, const base::Json& b) { return ordinalIn(a) < ordinalIn(b); });
    base::Json out{{"schema", "scalableapp.dev/chaos-series/v1"},
                   {"namespace", base::textAt(experiment, "/metadata/namespace")},
                   {"name", base::textAt(experiment, "/metadata/name")},
                   {"generation", generation},
                   {"statistics", api::toJson(statistics(runs))},
                   {"runs", base::Json::array()}};
    const auto status = api::statusIn<ExperimentStatus>(experiment);
    if (status.regression && status.observedGeneration == generation) {
        out["regression"] = withSortedKeys(api::toJson(*status.regression));
    }
    for (const auto& run : runs) {
        out["runs"].push_back(document(run));
    }
    return out;
}

std::string seriesText(const base::Json& series) {
    std::string out;
    auto table = seriesRow("RUN", "VERDICT", "REASON", "RECOVERED AFTER");
    for (const auto& one : base::arrayAt(series, "/runs")) {
        const Report report(one);
        if (!report.warning.empty()) {
            out += std::format("Warning: {}: {}\n", report.name, report.warning);
        }
        const auto took = recoveryOf(report);
        const bool isControl = base::boolAt(one, "/spec/withoutFault") == true;
        table += seriesRow(report.name, api::word(report.verdict), report.reason,
                           isControl ? "no fault" : (took ? verdict::range(*took) : "-"));
    }
    // The document has `statistics` and `regression` as an experiment's status has them.
    const auto status = api::fromJson<ExperimentStatus>(series);
    out += table + "\n" + proved(*status.statistics);
    if (const auto& change = status.regression) {
        out += std::format("against the accepted runs: {}; {}\n", api::word(change->verdict),
                           change->message);
    }
    const auto fixes = findingsText(findingsOfRuns(base::arrayAt(series, "/runs")));
    return out + (fixes.empty() ? "" : "\n") + fixes;
}

std::vector<base::Json> documentsOf(const base::Json& series) {
    const auto& runs = base::arrayAt(series, "/runs");
    return {runs.begin(), runs.end()};
}

}  // namespace chaos::report
