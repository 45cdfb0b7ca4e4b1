#include "chaos/report/report.h"

#include <array>
#include <cstdio>

#include "chaos/report/findings.h"
#include "chaos/report/throughput.h"
#include "chaos/report/traffic.h"
#include "chaos/verdict/compare.h"
#include "chaos/verdict/expectations.h"
#include "chaos/verdict/starvation.h"

namespace chaos::report {
namespace {

// What a report takes over from the run's status as it is.
constexpr std::array kParts{
    "startedAt",    "intentAt",      "deadline",      "detectedAt",     "wholeAt",     "failoverAt",
    "primary",      "newPrimary",    "observedUntil", "revertedAt",     "completedAt", "seed",
    "driver",       "aborted",       "probeProblem",  "intruders",      "prediction",  "comparison",
    "targets",      "evidence",      "effects",       "scaling",        "readiness",   "gaps",
    "clockProblem", "measurements",  "series",        "timeline",       "ramp",        "burst",
    "release",      "appGeneration", "recovery",      "newTemplateHash"};

std::string xmlCase(const std::string& suite, const std::string& reason, bool broken) {
    auto end = std::min(reason.find(" holds"), reason.find(" is broken"));
    auto name = reason.substr(0, end == std::string::npos ? std::string::npos : end);
    std::string out =
        "    <testcase classname=\"" + escaped(suite) + "\" name=\"" + escaped(name) + "\"";
    if (!broken) {
        return out + "/>\n";
    }
    return out + ">\n      <failure message=\"" + escaped(reason) + "\"/>\n    </testcase>\n";
}

// A null in a status only clears a field.
base::Json withoutClearedFields(const base::Json& value) {
    auto out = base::Json::object();
    out.merge_patch(value);
    return out;
}

std::string padded(const std::string& text, size_t width) {
    return text.size() >= width ? text : text + std::string(width - text.size(), ' ');
}

std::string finding(const base::Json& line) {
    auto holds = base::boolAt(line, "/holds");
    if (!holds) {
        return base::textAt(line, "/predicted") == run::kNotKnown ? "" : " (could not be checked)";
    }
    return *holds ? "" : " not as predicted";
}

std::string viewLines(const base::Json& document) {
    const auto& all = base::arrayAt(document, "/measurements/views");
    std::string out = all.empty() ? "" : "\n" + padded("SEEN AT", 36) + "FAILED DURING THE FAULT\n";
    auto line = [&](const std::string& name, const base::Json& of) {
        auto count = [&](const char* field) {
            return std::to_string(base::intAt(of, field).value_or(0));
        };
        out += padded(name, 36) + count("/failed") + " of " + count("/requests") + "\n";
    };
    const auto* visitors = base::at(document, "/measurements/during");
    if (!all.empty() && visitors != nullptr) {
        line("visitors", *visitors);
    }
    for (const auto& view : all) {
        line(base::textAt(view, "/name"), view);
    }
    return out;
}

// Of the application's throughput and data, as people ask for it: how long, and how many.
std::vector<std::pair<std::string, std::string>> figureLines(const base::Json& document) {
    auto out = throughputLines(document);
    if (auto release = releaseText(document); !release.empty()) {
        out.emplace(out.begin(), "release", std::move(release));
    }
    if (auto rollout = rolloutText(document); !rollout.empty()) {
        out.emplace_back("web pods rolled out", std::move(rollout));
    }
    const auto recovery = recoveryLines(document);
    out.insert(out.end(), recovery.begin(), recovery.end());
    const auto traffic = trafficLines(document);
    out.insert(out.end(), traffic.begin(), traffic.end());
    auto tell = [&](const char* pointer, const char* gap, const char* lost) {
        if (const auto* of = base::at(document, pointer)) {
            auto longest = base::intAt(*of, "/longestGapMilliseconds").value_or(0);
            auto count = base::intAt(*of, "/lost");
            out.emplace_back(gap, verdict::fixed(static_cast<double>(longest) / 1000, 1));
            out.emplace_back(lost, count ? std::to_string(*count) : "not known");
        }
    };
    tell("/measurements/writes", "seconds without writes", "acknowledged writes lost");
    for (const auto& shard : base::arrayAt(document, "/measurements/writes/shards")) {
        out.emplace_back("writes to " + base::textAt(shard, "/name"), shardOutcome(shard));
    }
    tell("/measurements/messages", "seconds without messages", "confirmed messages lost");
    return out;
}

std::string xmlProperties(const base::Json& document) {
    auto properties = figureLines(document);
    if (auto summary = errorSummary(document); !summary.empty()) {
        properties.emplace(properties.begin(), "errors", summary);
    }
    if (auto warning = base::textAt(document, "/warning"); !warning.empty()) {
        properties.emplace(properties.begin(), "warning", warning);
    }
    for (const auto& one : findingsIn(document)) {
        properties.push_back(findingProperty(one));
    }
    std::string out;
    for (const auto& [name, value] : properties) {
        out +=
            "      <property name=\"" + escaped(name) + "\" value=\"" + escaped(value) + "\"/>\n";
    }
    return out.empty() ? "" : "    <properties>\n" + out + "    </properties>\n";
}

}  // namespace

std::string escaped(const std::string& text) {
    std::string out;
    for (char c : text) {
        switch (c) {
            case '&':
                out += "&amp;";
                break;
            case '<':
                out += "&lt;";
                break;
            case '>':
                out += "&gt;";
                break;
            case '"':
                out += "&quot;";
                break;
            case '\'':
                out += "&#39;";
                break;
            default:
                // XML has no other control characters.
                out += static_cast<unsigned char>(c) < 0x20 && c != '\n' && c != '\t' ? ' ' : c;
        }
    }
    return out;
}

bool isBrokenReason(const base::Json& document, size_t index) {
    const auto word = base::textAt(document, "/verdict");
    const auto reason = base::textAt(document, "/reasons/" + std::to_string(index));
    // The first reason has decided the verdict, whatever its words.
    return (index == 0 && (word == "Failed" || word == "Degraded")) ||
           reason.find(" is broken") != std::string::npos ||
           reason.find("was degraded") != std::string::npos ||
           reason.find("ended early") != std::string::npos;
}

std::vector<std::string> nextSteps(const base::Json& document) {
    std::vector<std::string> out;
    if (base::boolAt(document, "/recovery/harmRemains") == true) {
        out.push_back(
            "The application is still broken. To repair it: kubectl scalableapp restart " +
            base::textAt(document, "/app") + " -n " + base::textAt(document, "/namespace"));
    }
    const auto word = base::textAt(document, "/verdict");
    if (word != "Resilient" && base::textAt(document, "/phase") == "Done") {
        out.push_back("What to do about " + base::textAt(document, "/reason") +
                      ": docs/reasons.md#" +
                      (word == "Inconclusive" ? "inconclusive-chaos-runs" : "chaos-verdicts"));
    }
    return out;
}

std::string rolloutText(const base::Json& document) {
    const auto next = base::textAt(document, "/newTemplateHash");
    return next.empty() ? ""
                        : "from " + base::textAt(document, "/release/templateHash") + " to " + next;
}

std::string errorSummary(const base::Json& document) {
    const auto* measured = base::at(document, "/measurements/errors");
    if (measured == nullptr) {
        return "";
    }
    auto number = [&](const char* field) { return base::intAt(*measured, field).value_or(0); };
    const run::ErrorMeasure errors{.lastedMilliseconds = number("/lastedMilliseconds"),
                                   .peakRequests = number("/peakRequests"),
                                   .peakFailed = number("/peakFailed")};
    return verdict::errorDuration(errors) +
           (errors.peakFailed == 0 ? "" : "; " + verdict::errorPeak(errors));
}

std::string releaseText(const base::Json& document) {
    const auto image = base::textAt(document, "/release/image");
    if (image.empty()) {
        return "";
    }
    const auto number = base::intAt(document, "/release/number").value_or(0);
    return (number == 0 ? image : std::to_string(number) + " (" + image + ")") + ", generation " +
           std::to_string(base::intAt(document, "/appGeneration").value_or(0));
}

std::string warningOf(const base::Json& run) {
    std::string out;
    for (const auto& caveat : caveatsOf(run)) {
        out += (out.empty() ? "" : "; ") + caveat;
    }
    return out;
}

bool mayHaveMissedItsFault(const base::Json& run) {
    return !unreachedWarning(run).empty();
}

base::Json document(const base::Json& run) {
    auto status = run.value("status", base::Json::object());
    auto spec = run.value("spec", base::Json::object());
    base::Json out{{"schema", "scalableapp.dev/chaos-report/v1"},
                   {"namespace", base::textAt(run, "/metadata/namespace")},
                   {"name", base::textAt(run, "/metadata/name")},
                   {"uid", base::textAt(run, "/metadata/uid")},
                   {"app", base::textAt(spec, "/app")},
                   {"fault", base::textAt(spec, "/fault/type")},
                   {"phase", base::textAt(status, "/phase", "Pending")}};
    if (auto warning = warningOf(run); !warning.empty()) {
        out["warning"] = std::move(warning);
    }
    out["verdict"] = base::textAt(status, "/verdict", "Inconclusive");
    out["reason"] = base::textAt(status, "/reason", "NotFinished");
    out["reasons"] = base::arrayAt(status, "/reasons");
    putFindingsAndCaveats(run, out);
    out["spec"] = std::move(spec);
    for (const auto* part : kParts) {
        if (const auto found = status.find(part); found != status.end() && !found->is_null()) {
            out[part] = found->is_object() ? withoutClearedFields(*found) : *found;
        }
    }
    return out;
}

std::string junit(const std::vector<base::Json>& documents) {
    std::string suites;
    for (const auto& one : documents) {
        auto suite = base::textAt(one, "/namespace") + "/" + base::textAt(one, "/name");
        auto verdict = base::textAt(one, "/verdict");
        std::string cases;
        size_t tests = 0;
        size_t failures = 0;
        size_t errors = 0;
        for (const auto& item : base::arrayAt(one, "/reasons")) {
            auto reason = item.is_string() ? item.get<std::string>() : "";
            if (verdict == "Inconclusive") {
                continue;
            }
            const bool broken = isBrokenReason(one, tests++);
            failures += broken ? 1U : 0U;
            cases += xmlCase(suite, reason, broken);
        }
        if (verdict == "Inconclusive") {
            // Neither passed nor failed: a build server must not take it for a pass.
            ++tests;
            ++errors;
            std::string why = base::textAt(one, "/reasons/0");
            cases += "    <testcase classname=\"" + escaped(suite) +
                     "\" name=\"conclusive\">\n      <error message=\"" +
                     escaped(base::textAt(one, "/reason") + ": " + why) + "\"/>\n    </testcase>\n";
        }
        suites += "  <testsuite name=\"" + escaped(suite) + "\" tests=\"" + std::to_string(tests) +
                  "\" failures=\"" + std::to_string(failures) + "\" errors=\"" +
                  std::to_string(errors) + "\" timestamp=\"" +
                  escaped(base::textAt(one, "/startedAt").substr(0, 19)) + "\">\n" +
                  xmlProperties(one) + cases + "  </testsuite>\n";
    }
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"chaos\">\n" + suites +
           "</testsuites>\n";
}

std::string text(const base::Json& document) {
    const auto warning = base::textAt(document, "/warning");
    std::string out = (warning.empty() ? "" : "Warning: " + warning + "\n") +
                      base::textAt(document, "/fault") + " of " + base::textAt(document, "/app") +
                      ", run " + base::textAt(document, "/name") + ": " +
                      base::textAt(document, "/verdict") + " (" +
                      base::textAt(document, "/reason") + ")\n";
    if (auto summary = errorSummary(document); !summary.empty()) {
        out += "  " + summary + "\n";
    }
    for (const auto& reason : base::arrayAt(document, "/reasons")) {
        out += "  " + (reason.is_string() ? reason.get<std::string>() : "") + "\n";
    }
    for (const auto& step : nextSteps(document)) {
        out += "  " + step + "\n";
    }
    std::vector<SharedFinding> fixes;
    addFindings(findingsIn(document), "", fixes);
    out += (fixes.empty() ? "" : "\n") + findingsText(fixes);
    const auto& lines = base::arrayAt(document, "/comparison");
    if (!lines.empty()) {
        out += "\n" + padded("", 36) + padded("PREDICTED", 18) + "OBSERVED\n";
    }
    for (const auto& line : lines) {
        const std::string found = finding(line);
        out += padded(base::textAt(line, "/what"), 36) +
               padded(base::textAt(line, "/predicted"), 18) +
               padded(base::textAt(line, "/observed"), found.empty() ? 0 : 18) + found + "\n";
    }
    const auto figures = figureLines(document);
    out += figures.empty() ? "" : "\n";
    for (const auto& [name, value] : figures) {
        out += padded(name + " ", 36) + value + "\n";
    }
    const auto& timeline = base::arrayAt(document, "/timeline");
    out += viewLines(document) + (timeline.empty() ? "" : "\n");
    for (const auto& entry : timeline) {
        auto time = base::textAt(entry, "/time");
        out += (time.size() > 11 ? time.substr(11, 12) : time) + "  " +
               base::textAt(entry, "/what") + "\n";
    }
    return out;
}

std::string shardOutcome(const base::Json& shard) {
    auto count = [&](const char* field) { return base::intAt(shard, field).value_or(0); };
    return std::to_string(count("/lost")) + " of " + std::to_string(count("/acknowledged")) +
           " lost, " + std::to_string(count("/failed")) + " failed, longest gap " +
           verdict::fixed(static_cast<double>(count("/longestGapMilliseconds")) / 1000, 1) + " s";
}

}  // namespace chaos::report
