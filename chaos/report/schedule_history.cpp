#include "chaos/report/schedule_history.h"

#include <algorithm>
#include <array>
#include <utility>

#include "api/chaos.h"
#include "chaos/report/findings.h"
#include "chaos/report/html.h"
#include "chaos/report/report.h"
#include "chaos/report/statistics.h"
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

base::Json historyEntry(const base::Json& finished) {
    const auto& status = finished.at("status");
    base::Json out{{"name", base::textAt(finished, "/metadata/name")},
                   {"scheduledAt", base::textAt(finished, "/spec/scheduledAt")},
                   {"verdict", base::textAt(status, "/verdict")},
                   {"reason", base::textAt(status, "/reason")}};
    putFindingsAndCaveats(finished, out);
    const auto recovery = recoveryOf(status);
    const std::array figures{base::intAt(status, "/measurements/errors/lastedMilliseconds"),
                             base::intAt(status, "/measurements/writes/longestGapMilliseconds"),
                             recovery ? std::optional(recovery->atMost) : std::nullopt};
    for (size_t i = 0; i < figures.size(); ++i) {
        if (const auto value = figures.at(i)) {
            out[kHistoryFigures.at(i).field] = *value;
        }
    }
    return out;
}

const char* colourOfVerdict(const std::string& word) {
    return word == "Resilient"  ? "#15803d"
           : word == "Degraded" ? "#b45309"
           : word == "Failed"   ? "#b91c1c"
                                : "#64748b";
}

// A bar for each run, coloured by its verdict. Empty if no run has that figure.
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
            const auto word = base::textAt(entry, "/verdict");
            out += "<rect x=\"" + verdict::fixed(left, 1) + "\" y=\"" +
                   verdict::fixed(kBaseline - height, 1) + "\" width=\"" +
                   verdict::fixed(0.8 * slot, 1) + "\" height=\"" + verdict::fixed(height, 1) +
                   "\" fill=\"" + colourOfVerdict(word) + "\"><title>" +
                   escaped(base::textAt(entry, "/name") + ": " + word) + ", " +
                   verdict::seconds(*value) + "</title></rect>";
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
        for (const auto& caveat : caveatsIn(entry)) {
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
    std::erase_if(
        runs, [](const base::Json& one) { return base::at(one, "/status/verdict") == nullptr; });
    std::ranges::sort(runs, {},
                      [](const base::Json& one) { return base::textAt(one, "/spec/scheduledAt"); });
    auto groups = base::Json::array();
    for (size_t i = 0; i < runs.size(); ++i) {
        const auto& one = runs[i];
        if (i == 0 || !isSameExperiment(runs[i - 1], one)) {
            groups.push_back({{"current", isOfCurrentExperiment(one, schedule)},
                              {"app", base::textAt(one, "/spec/app")},
                              {"fault", base::textAt(one, "/spec/fault/type")},
                              {"tier", base::textAt(one, "/spec/target/tier", "Web")}});
        }
        groups.back()["runs"].push_back(historyEntry(one));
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
