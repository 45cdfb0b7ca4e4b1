// The page: everything in one file, nothing fetched, readable without scripts and on paper.
#include "chaos/report/html.h"

#include <array>
#include <cstdio>

#include "base/clock.h"
#include "chaos/report/findings.h"
#include "chaos/report/report.h"
#include "chaos/report/statistics.h"
#include "chaos/report/throughput.h"
#include "chaos/report/traffic.h"
#include "chaos/verdict/compare.h"
#include "chaos/verdict/expectations.h"

namespace chaos::report {
namespace {

constexpr const char* kStyle = R"css(
:root{color-scheme:light dark;--ink:#1e293b;--soft:#64748b;--paper:#fff;--card:#f8fafc;--line:#e2e8f0;--accent:#2563eb}
@media(prefers-color-scheme:dark){:root{--ink:#e2e8f0;--soft:#94a3b8;--paper:#0f172a;--card:#1e293b;--line:#334155;--accent:#60a5fa}}
*{box-sizing:border-box}
body{margin:0 auto;max-width:1160px;padding:32px 24px 64px;background:var(--paper);color:var(--ink);
font:15px/1.5 system-ui,-apple-system,"Segoe UI",Roboto,"Helvetica Neue",Arial,sans-serif}
header{display:flex;gap:20px;align-items:center;flex-wrap:wrap;margin-bottom:8px}
h1{font-size:26px;margin:0;line-height:1.2}
h2{font-size:17px;margin:34px 0 10px}
.sub{color:var(--soft);margin:2px 0 0}
.badge{font-size:17px;font-weight:650;color:#fff;border-radius:8px;padding:9px 18px}
.Resilient{background:#15803d}.Degraded{background:#b45309}.Failed{background:#b91c1c}.Inconclusive{background:#475569}
.warning{border:2px solid #b45309;border-radius:8px;padding:9px 14px;margin:0 0 18px}
.fixes{border:2px solid var(--accent);border-radius:8px;padding:0 14px;margin:18px 0}
.fixes h2{margin-top:12px}.fixes ol{padding-left:22px}.fixes li{margin-bottom:12px}
ul.reasons{list-style:none;padding:0;margin:14px 0 0}
ul.reasons li{padding:5px 0 5px 28px;position:relative}
ul.reasons li:before{position:absolute;left:2px;font-weight:700}
li.holds:before{content:"\2713";color:#16a34a}li.broken:before{content:"\2717";color:#dc2626}li.open:before{content:"?";color:var(--soft)}
figure{margin:0;background:var(--card);border:1px solid var(--line);border-radius:10px;padding:14px 10px 8px}
svg{width:100%;height:auto;display:block}
svg text{fill:var(--ink)}svg .tick{fill:var(--soft);font-size:11px}svg .title{font-weight:600}
svg .grid{stroke:var(--line)}svg .axis{stroke:var(--soft)}svg .mark{stroke:var(--soft);stroke-dasharray:3 3}
svg .marked{font-size:11px;font-weight:600}
svg .fault{fill:#f97316;opacity:.13}svg .good{fill:#93c5fd}svg .bad{fill:#dc2626}svg .blind{fill:#94a3b8;opacity:.5}
svg .p50{fill:none;stroke:#0d9488;stroke-width:1.8}svg .p99{fill:none;stroke:#c026d3;stroke-width:1.8}
.tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(170px,1fr));gap:12px;margin-top:20px}
.tile{background:var(--card);border:1px solid var(--line);border-radius:10px;padding:12px 16px}
.tile b{display:block;font-size:23px;line-height:1.25;font-variant-numeric:tabular-nums}.tile span{color:var(--soft);font-size:13px}
table{border-collapse:collapse;width:100%;font-variant-numeric:tabular-nums}
th{text-align:left;color:var(--soft);font-weight:600;font-size:13px}
th,td{padding:7px 12px 7px 0;border-bottom:1px solid var(--line);vertical-align:top}
td.n,th.n{text-align:right}
td.yes{color:#16a34a}td.no{color:#dc2626;font-weight:600}
details{margin-top:34px}summary{cursor:pointer;font-weight:600}
pre{background:var(--card);border:1px solid var(--line);border-radius:10px;padding:12px;overflow:auto;font-size:12px;max-height:420px}
.narrow{display:none}
@media(max-width:700px){body{padding:20px 12px 40px}.wide{display:none}.narrow{display:block}figure{padding:8px 2px}
table{display:block;overflow-x:auto}}
@media print{body{max-width:none}details{display:none}}
)css";

std::string fixed(double value, const char* format) {
    std::array<char, 48> text{};
    std::snprintf(text.data(), text.size(), format, value);
    return text.data();
}

std::string seconds(const base::Json& json, const std::string& pointer) {
    auto value = base::intAt(json, pointer);
    return value ? fixed(static_cast<double>(*value) / 1000, "%.1f s") : "";
}

// "2.1 to 18.0 s" where nobody watched when it ended.
std::string span(const base::Json& document, const char* measure) {
    auto found = spanOf(document, measure);
    return found ? verdict::range(*found) : "";
}

std::string milliseconds(const base::Json& json, const std::string& pointer) {
    auto value = base::intAt(json, pointer).value_or(0);
    return value == 0 ? "\xe2\x80\x93" : fixed(static_cast<double>(value) / 1000, "%.1f ms");
}

std::string sinceFault(const base::Json& document, const std::string& stamp) {
    base::WallTime zero;
    base::WallTime time;
    if (!base::parseTime(base::textAt(document, "/intentAt"), zero) ||
        !base::parseTime(stamp, time)) {
        return stamp.size() > 19 ? stamp.substr(11, 8) : stamp;
    }
    return fixed(base::secondsBetween(zero, time), "%+.1f s");
}

std::string header(const base::Json& document) {
    auto verdict = base::textAt(document, "/verdict");
    auto zone = base::textAt(document, "/spec/target/zone");
    auto driver = base::textAt(document, "/driver");
    auto release = releaseText(document);
    const auto rollout = rolloutText(document);
    return "<header><span class=\"badge " + escaped(verdict) + "\">" + escaped(verdict) +
           "</span><div><h1>" + escaped(base::textAt(document, "/fault")) + " of " +
           escaped(base::textAt(document, "/app")) + (zone.empty() ? "" : " in " + escaped(zone)) +
           "</h1><p class=\"sub\">run " + escaped(base::textAt(document, "/namespace")) + "/" +
           escaped(base::textAt(document, "/name")) + ", " +
           escaped(base::textAt(document, "/startedAt").substr(0, 19)) + " UTC" +
           (release.empty() ? "" : ", release " + escaped(release)) +
           (rollout.empty() ? "" : ", web pods rolled out " + escaped(rollout)) +
           (driver.empty() ? "" : ", by " + escaped(driver)) + ", " +
           escaped(base::textAt(document, "/reason")) + "</p></div></header>\n";
}

std::string reasons(const base::Json& document) {
    const auto summary = errorSummary(document);
    std::string out = summary.empty() ? "" : "<p><b>" + escaped(summary) + "</b></p>";
    out += "<ul class=\"reasons\">";
    bool open = base::textAt(document, "/verdict") == "Inconclusive";
    size_t index = 0;
    for (const auto& item : base::arrayAt(document, "/reasons")) {
        auto reason = item.is_string() ? item.get<std::string>() : "";
        const bool broken = isBrokenReason(document, index++);
        out += std::string("<li class=\"") + (open ? "open" : (broken ? "broken" : "holds")) +
               "\">" + escaped(reason) + "</li>";
    }
    out += "</ul>\n";
    for (const auto& step : nextSteps(document)) {
        out += "<p>" + escaped(step) + "</p>\n";
    }
    std::vector<SharedFinding> fixes;
    addFindings(findingsIn(document), "", fixes);
    return out + findingsHtml(fixes);
}

std::string tiles(const base::Json& document) {
    std::string m = "/measurements/";
    auto gap = seconds(document, m + "during/longestGapMilliseconds");
    auto lost = base::intAt(document, m + "writes/lost");
    auto undelivered = base::intAt(document, m + "messages/lost");
    // One moment, counted from one other, as in the comparison below.
    const char* whole =
        spanOf(document, run::kWholeAfterEnd) ? run::kWholeAfterEnd : run::kWholeAfterDelete;
    auto out = tile(span(document, run::kDetected), "until it was detected") +
               tile(span(document, whole), verdict::since(whole)) +
               tile(gap, "longest time without a response") +
               tile(span(document, run::kFailover), "until another pod was the primary") +
               tile(seconds(document, m + "writes/longestGapMilliseconds"),
                    "longest time without a write") +
               tile(lost ? std::to_string(*lost) : "", "acknowledged writes lost") +
               tile(seconds(document, m + "messages/longestGapMilliseconds"),
                    "longest time without a message") +
               tile(undelivered ? std::to_string(*undelivered) : "", "confirmed messages lost");
    return out.empty() ? "" : "<div class=\"tiles\">" + out + "</div>\n";
}

std::string comparison(const base::Json& document) {
    const auto& lines = base::arrayAt(document, "/comparison");
    if (lines.empty()) {
        auto said = base::textAt(document, "/prediction/message");
        return said.empty() ? "" : "<h2>Predicted</h2><p>" + escaped(said) + "</p>\n";
    }
    std::string out =
        "<h2>Predicted and observed</h2><table><tr><th></th><th>predicted</th>"
        "<th>observed</th><th></th></tr>";
    for (const auto& line : lines) {
        auto holds = base::boolAt(line, "/holds");
        bool open = base::textAt(line, "/predicted") == run::kNotKnown;
        out += "<tr>" + cell(base::textAt(line, "/what")) + cell(base::textAt(line, "/predicted")) +
               cell(base::textAt(line, "/observed")) +
               (holds ? cell(*holds ? "as predicted" : "not as predicted", *holds ? "yes" : "no")
                      : cell(open ? "nothing predicted" : "could not be checked")) +
               "</tr>";
    }
    return out + "</table>\n";
}

std::string phases(const base::Json& document) {
    if (base::at(document, "/measurements/during") == nullptr) {
        return "";
    }
    std::string out =
        "<h2>What clients saw</h2><table><tr><th></th><th class=\"n\">seconds</th><th "
        "class=\"n\">requests</th><th class=\"n\">failed</th><th class=\"n\">errors</th><th "
        "class=\"n\">median</th><th class=\"n\">99 %</th><th class=\"n\">longest gap</th></tr>";
    for (const char* phase : {"before", "during", "after"}) {
        std::string p = std::string("/measurements/") + phase + "/";
        auto count = [&](const char* field) {
            return base::intAt(document, p + field).value_or(0);
        };
        auto requests = count("requests");
        auto percent = requests == 0 ? 0.0
                                     : 100.0 * static_cast<double>(count("failed")) /
                                           static_cast<double>(requests);
        out += "<tr>" + cell(std::string(phase) + " the fault") +
               cell(std::to_string(count("seconds")), "n") + cell(std::to_string(requests), "n") +
               cell(std::to_string(count("failed")), "n") + cell(fixed(percent, "%.2f %%"), "n") +
               cell(milliseconds(document, p + "p50Microseconds"), "n") +
               cell(milliseconds(document, p + "p99Microseconds"), "n") +
               cell(seconds(document, p + "longestGapMilliseconds"), "n") + "</tr>";
    }
    return out + "</table>\n";
}

std::string ledger(const base::Json& document, const char* pointer, const char* title) {
    const auto* all = base::at(document, pointer);
    if (all == nullptr) {
        return "";
    }
    std::string out = std::string("<h2>") + title + "</h2><table>";
    auto row = [&](const char* what, const std::string& value) {
        out += "<tr>" + cell(what) + cell(value, "n") + "</tr>";
    };
    auto count = [&](const char* field) {
        auto number = base::intAt(*all, field);
        return number ? std::to_string(*number) : "not known";
    };
    row("longest time without an acknowledgement", seconds(*all, "/longestGapMilliseconds"));
    if (base::textAt(document, "/fault") != "RegionDrill") {
        row("attempted since the fault began", count("/writes"));
        row("of them without an acknowledgement in time", count("/failed"));
        row("median time to an acknowledgement", milliseconds(*all, "/p50Microseconds"));
        row("99 %", milliseconds(*all, "/p99Microseconds"));
    }
    row("acknowledged in the whole run", count("/acknowledged"));
    row("of them lost", count("/lost"));
    if (base::intAt(*all, "/doubled").value_or(0) > 0) {
        row("delivered more than once", count("/doubled"));
    }
    for (const auto& shard : base::arrayAt(*all, "/shards")) {
        row(base::textAt(shard, "/name").c_str(), shardOutcome(shard));
    }
    auto problem = base::textAt(*all, "/problem");
    return out + "</table>" +
           (problem.empty() ? "" : "<p>Not read back: " + escaped(problem) + "</p>") + "\n";
}

std::string views(const base::Json& document) {
    const auto& all = base::arrayAt(document, "/measurements/views");
    if (all.empty()) {
        return "";
    }
    std::string out =
        "<h2>The request path during the fault</h2><table><tr><th>probed at</th><th "
        "class=\"n\">requests</th><th class=\"n\">failed</th><th class=\"n\">failed before</th><th "
        "class=\"n\">after</th><th class=\"n\">median</th><th class=\"n\">99 %</th><th "
        "class=\"n\">longest gap</th></tr>";
    auto row = [&](const std::string& name, const base::Json& view, int64_t before, int64_t after) {
        auto count = [&](const char* pointer) { return base::intAt(view, pointer).value_or(0); };
        out += "<tr>" + cell(name) + cell(std::to_string(count("/requests")), "n") +
               cell(std::to_string(count("/failed")), "n") + cell(std::to_string(before), "n") +
               cell(std::to_string(after), "n") +
               cell(milliseconds(view, "/p50Microseconds"), "n") +
               cell(milliseconds(view, "/p99Microseconds"), "n") +
               cell(seconds(view, "/longestGapMilliseconds"), "n") + "</tr>";
    };
    auto failed = [](const base::Json& in, const char* pointer) {
        return base::intAt(in, pointer).value_or(0);
    };
    const auto* visitors = base::at(document, "/measurements/during");
    row("visitors", visitors == nullptr ? base::Json::object() : *visitors,
        failed(document, "/measurements/before/failed"),
        failed(document, "/measurements/after/failed"));
    for (const auto& view : all) {
        row(base::textAt(view, "/name"), view, failed(view, "/failedBefore"),
            failed(view, "/failedAfter"));
    }
    return out + "</table>\n";
}

std::string zones(const base::Json& document) {
    const auto& all = base::arrayAt(document, "/measurements/zones");
    if (all.empty()) {
        return "";
    }
    std::string out =
        "<h2>Zones that lost pods</h2><table><tr><th></th><th class=\"n\">ready before</th><th "
        "class=\"n\">fewest</th><th class=\"n\">recovered, after the fault "
        "began</th></tr>";
    for (const auto& zone : all) {
        auto count = [&](const char* pointer) {
            return cell(std::to_string(base::intAt(zone, pointer).value_or(0)), "n");
        };
        auto whole = base::intAt(zone, "/wholeMilliseconds");
        auto least = base::intAt(zone, "/wholeAtLeastMilliseconds");
        out +=
            "<tr>" + cell(base::textAt(zone, "/zone")) + count("/readyBefore") +
            count("/readyLowest") +
            cell(whole ? verdict::range({least.value_or(*whole), *whole}) : "not by the end", "n") +
            "</tr>";
    }
    return out + "</table>\n";
}

std::string labelledTable(const char* title,
                          const std::vector<std::pair<std::string, std::string>>& lines) {
    std::string rows;
    for (const auto& [name, value] : lines) {
        rows += "<tr>" + cell(name) + cell(value) + "</tr>";
    }
    return rows.empty() ? "" : std::string("<h2>") + title + "</h2><table>" + rows + "</table>\n";
}

std::string scaling(const base::Json& document) {
    if (base::at(document, "/scaling") == nullptr) {
        return "";
    }
    base::WallTime load;
    bool known = base::parseTime(base::textAt(document, "/scaling/loadAt"), load);
    std::string out = "<h2>Autoscaling, timed from the start of the load</h2><table>";
    auto row = [&](const char* what, const char* pointer) {
        base::WallTime when;
        bool there = base::parseTime(base::textAt(document, pointer), when);
        out += "<tr>" + cell(what) +
               cell(there && known ? fixed(base::secondsBetween(load, when), "%.1f s") : "never",
                    "n") +
               "</tr>";
    };
    row("a metric was over its target", "/scaling/metricAt");
    row("a scale-up was requested", "/scaling/desiredAt");
    row("all new pods were ready", "/scaling/readyAt");
    row("latency was normal again", "/scaling/calmAt");
    row("a scale-down was requested", "/scaling/scaledInAt");
    auto count = [&](const char* pointer) {
        return std::to_string(base::intAt(document, pointer).value_or(0));
    };
    out += "<tr>" + cell("desired replicas: before, at most, at the end") +
           cell(count("/scaling/before") + ", " + count("/scaling/peak") + ", " +
                    count("/scaling/last"),
                "n") +
           "</tr><tr>" + cell("changes of direction under load") +
           cell(count("/scaling/reversals"), "n") + "</tr>";
    return out + "</table>\n";
}

std::string events(const base::Json& document) {
    std::string out =
        "<h2>What happened</h2><table><tr><th class=\"n\">since the fault</th>"
        "<th></th></tr>";
    for (const auto& entry : base::arrayAt(document, "/timeline")) {
        out += "<tr>" + cell(sinceFault(document, base::textAt(entry, "/time")), "n") +
               cell(base::textAt(entry, "/what")) + "</tr>";
    }
    return out + "</table>\n";
}

// A script element ends at the first "</": JSON has another way to write it.
std::string embedded(const base::Json& document) {
    std::string out;
    for (char c : base::dumpJson(document)) {
        out += c == '<' ? "\\u003c" : std::string(1, c);
    }
    return out;
}

}  // namespace

std::string cell(const std::string& text, const char* style) {
    std::string kind = *style == '\0' ? "" : std::string(" class=\"") + style + "\"";
    return "<td" + kind + ">" + escaped(text) + "</td>";
}

std::string tile(const std::string& number, const std::string& what) {
    return number.empty() ? ""
                          : "<div class=\"tile\"><b>" + escaped(number) + "</b><span>" +
                                escaped(what) + "</span></div>";
}

std::string page(const std::string& title, const std::string& body) {
    return "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
           "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">"
           "<title>" +
           escaped(title) + "</title><style>" + kStyle + "</style></head><body>\n" + body +
           "</body></html>\n";
}

std::string warningBox(const std::string& text) {
    return text.empty() ? "" : "<p class=\"warning\"><b>Warning:</b> " + escaped(text) + "</p>\n";
}

std::string html(const base::Json& document) {
    auto title = base::textAt(document, "/fault") + " of " + base::textAt(document, "/app") + ": " +
                 base::textAt(document, "/verdict");
    auto picture = timelinePicture(document);
    return page(
        title,
        warningBox(base::textAt(document, "/warning")) + header(document) + reasons(document) +
            tiles(document) +
            (picture.empty() ? ""
                             : "<h2>Over time</h2><figure><div class=\"wide\">" + picture +
                                   "</div><div class=\"narrow\">" +
                                   timelinePicture(document, kPhoneWidth) + "</div></figure>\n") +
            labelledTable("After the fault", recoveryLines(document)) +
            labelledTable("Throughput", throughputLines(document)) +
            labelledTable("Requests since the fault began", trafficLines(document)) +
            comparison(document) + phases(document) +
            ledger(document, "/measurements/writes", "Written into the database") +
            ledger(document, "/measurements/messages", "Sent through the queue") + views(document) +
            zones(document) + scaling(document) + events(document) +
            "<details><summary>All figures as JSON</summary><pre>" +
            escaped(base::dumpJsonPretty(document)) +
            "</pre></details>\n<script type=\"application/json\" id=\"report\">" +
            embedded(document) + "</script>\n");
}

}  // namespace chaos::report
