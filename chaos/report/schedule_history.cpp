#include "chaos/report/schedule_history.h"

#include <algorithm>
#include <array>
#include <format>
#include <utility>

#include "api/chaos.h"
#include "chaos/report/findings.h"
#include "chaos/report/html.h"
#include "chaos/report/report.h"
#include "chaos/verdict/expectations.h"

namespace chaos::report {
namespace {

struct HistoryFigure {
    const char* field;
    const char* caption;
};
constexpr std::array kHistoryFigures{HistoryFigure{"errorMilliseconds", "errors"},
                                     HistoryFigure{"writeGapMilliseconds", "write gap"},
                                     HistoryFigure{"recoveryMilliseconds", "recovery"}};

// Whether the `spec` fields of two objects describe the same experiment.
bool isSameExperiment(const base::Json& one, const base::Json& other) {
    const auto first = api::parseChaosSpec(one);
    const auto second = api::parseChaosSpec(other);
    return first && second ? *first == *second : first.ok() == second.ok();
}

base::Json historyEntry(const base::Json& finished, const run::Status& status) {
    base::Json out{{"name", base::textAt(finished, "/metadata/name")},
                   {"scheduledAt", base::textAt(finished, "/spec/scheduledAt")},
                   {"verdict", api::word(status.verdict)},
                   {"reason", status.reason}};
    putFindingsAndCaveats(status.findings, caveatsOf(finished, status), out);
    const auto all = status.measurements.value_or(run::Measurements());
    const std::array figures{
        all.errors ? std::optional(all.errors->lastedMilliseconds) : std::nullopt,
        all.writes ? std::optional(all.writes->longestGapMilliseconds) : std::nullopt,
        verdict::recovery(all).second};
    for (size_t i = 0; i < figures.size(); ++i) {
        if (const auto value = figures.at(i)) {
            out[kHistoryFigures.at(i).field] = *value;
        }
    }
    return out;
}

const char* colourOfVerdict(const std::optional<run::Verdict>& result) {
    return result == run::Verdict::Resilient  ? "#15803d"
           : result == run::Verdict::Degraded ? "#b45309"
           : result == run::Verdict::Failed   ? "#b91c1c"
                                              : "#64748b";
}

// Returns an SVG bar chart of `figure`, with a bar for each run, or "" if no run has that figure.
std::string historyPlot(const base::Json& runs, const HistoryFigure& figure) {
    constexpr double kPlotWidth = 1080;
    constexpr double kPlotHeight = 90;
    constexpr double kBaseline = 120;
    const auto pointer = std::string("/") + figure.field;
    int64_t most = -1;
    for (const auto& entry : runs) {
        most = std::max(most, base::intAt(entry, pointer).value_or(-1));
    }
    if (most < 0) {
        return "";
    }
    const double slot = std::min(60.0, kPlotWidth / static_cast<double>(runs.size()));
    std::string out =
        R"(<svg viewBox="0 0 1100 145" role="img"><text class="title" x="10" y="16">)" +
        std::string(figure.caption) + ", at most " + verdict::seconds(most) + "</text>";
    double left = 10;
    for (const auto& entry : runs) {
        if (const auto value = base::intAt(entry, pointer)) {
            // Zero is a result too, so it gets a visible bar.
            const double height =
                2 + kPlotHeight * static_cast<double>(*value) / static_cast<double>(most + 1);
            const auto result = api::fromJson<run::Status>(entry).verdict;
            out += std::format(
                R"(<rect x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" fill="{}">)", left,
                kBaseline - height, 0.8 * slot, height, colourOfVerdict(result));
            out += std::format("<title>{}: {}, {}</title></rect>",
                               escaped(base::textAt(entry, "/name")), api::word(result),
                               verdict::seconds(*value));
        }
        left += slot;
    }
    return out + R"(<text class="tick" x="10" y="138">)" +
           escaped(base::textAt(runs.front(), "/scheduledAt") + " to " +
                   base::textAt(runs.back(), "/scheduledAt")) +
           "</text></svg>";
}

}  // namespace

std::string groupTitle(const base::Json& group) {
    return base::textAt(group, "/fault") + " of " + base::textAt(group, "/app") + ", tier " +
           base::textAt(group, "/tier") +
           (group.value("current", false) ? "" : ", before an edit of the experiment");
}

std::vector<std::string> historyCells(const base::Json& entry) {
    std::vector<std::string> out;
    for (const char* field : {"/scheduledAt", "/name", "/verdict", "/reason"}) {
        out.push_back(base::textAt(entry, field));
    }
    for (const auto& figure : kHistoryFigures) {
        const auto value = base::intAt(entry, std::string("/") + figure.field);
        out.push_back(value ? verdict::seconds(*value) : "-");
    }
    return out;
}

std::vector<std::string> historyWarnings(const base::Json& group) {
    std::vector<std::string> out;
    for (const auto& entry : base::arrayAt(group, "/runs")) {
        for (const auto& caveat : api::fromJson<run::Status>(entry).caveats) {
            out.push_back(base::textAt(entry, "/name") + ": " + caveat);
        }
    }
    return out;
}

bool isOfCurrentExperiment(const base::Json& run, const base::Json& schedule) {
    const auto* experiment = base::at(schedule, "/spec/experiment");
    return isSameExperiment(run, {{"spec", experiment == nullptr ? base::Json() : *experiment}});
}

base::Json historyDocument(const base::Json& schedule, std::vector<base::Json> runs) {
    std::ranges::sort(runs, {},
                      [](const base::Json& one) { return base::textAt(one, "/spec/scheduledAt"); });
    auto groups = base::Json::array();
    const base::Json* previous = nullptr;
    for (const auto& one : runs) {
        const auto status = api::statusIn<run::Status>(one);
        if (!status.verdict) {
            continue;
        }
        if (previous == nullptr || !isSameExperiment(*previous, one)) {
            groups.push_back({{"current", isOfCurrentExperiment(one, schedule)},
                              {"app", base::textAt(one, "/spec/app")},
                              {"fault", base::textAt(one, "/spec/fault/type")},
                              {"tier", base::textAt(one, "/spec/target/tier", "Web")}});
        }
        groups.back()["runs"].push_back(historyEntry(one, status));
        previous = &one;
    }
    return {{"schema", "scalableapp.dev/chaos-history/v1"},
            {"namespace", base::textAt(schedule, "/metadata/namespace")},
            {"name", base::textAt(schedule, "/metadata/name")},
            {"experiments", std::move(groups)}};
}

std::string historyHtml(const base::Json& history) {
    const auto title = "Chaos schedule " + base::textAt(history, "/namespace") + "/" +
                       base::textAt(history, "/name");
    std::string sections;
    for (const auto& group : base::arrayAt(history, "/experiments")) {
        const auto& runs = base::arrayAt(group, "/runs");
        std::string plots;
        for (const auto& figure : kHistoryFigures) {
            plots += historyPlot(runs, figure);
        }
        std::string notes = findingsHtml(findingsOfRuns(runs));
        for (const auto& warning : historyWarnings(group)) {
            notes += warningBox(warning);
        }
        std::string section = "<h2>" + escaped(groupTitle(group)) + "</h2>" + notes +
                              (plots.empty() ? "" : "<figure>" + plots + "</figure>") +
                              "<table><tr><th>scheduled</th><th>run</th><th>verdict</th><th>reason"
                              "</th><th>errors</th><th>write gap</th><th>recovery</th></tr>";
        for (const auto& entry : runs) {
            section += "<tr>";
            for (const auto& value : historyCells(entry)) {
                section += cell(value);
            }
            section += "</tr>";
        }
        sections.insert(0, section + "</table>\n");  // the current experiment comes first
    }
    return page(title, "<header><h1>" + escaped(title) + "</h1></header>\n" +
                           (sections.empty() ? "<p>No run has finished yet.</p>" : sections));
}

}  // namespace chaos::report
