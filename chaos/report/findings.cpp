#include "chaos/report/findings.h"

#include <algorithm>

#include "base/json.h"
#include "base/text.h"
#include "chaos/findings/findings.h"
#include "chaos/report/report.h"

namespace chaos::report {
namespace {

// The CRDs' limit on a caveat's length. Only the recomputed caveats of an older run can exceed it.
constexpr size_t kMaxCaveatBytes = 1024;

std::string sourcesOf(const SharedFinding& one) {
    std::string out;
    for (const auto& source : one.seenIn) {
        out.append(out.empty() ? "" : ", ").append(source);
    }
    return out;
}

std::string repairText(const base::Json& repair) {
    const auto outcome = base::textAt(repair, "/outcome");
    return std::to_string(base::intAt(repair, "/replaced").value_or(0)) +
           (outcome == "Helped"       ? ", which helped"
            : outcome == "DidNotHelp" ? ", which did not help"
                                      : ", not finished");
}

std::string closingText(const base::Json& closing) {
    auto out = base::textAt(closing, "/outcome");
    if (const auto step = base::textAt(closing, "/failedStep"); !step.empty()) {
        out += ": " + step;
    }
    for (const auto& count : base::arrayAt(closing, "/counts")) {
        const auto number = [&](const char* field) {
            return std::to_string(base::intAt(count, field).value_or(0));
        };
        out += "; " + base::textAt(count, "/journey") + ": " + number("/counted") + " counted, " +
               number("/succeeded") + " of " + number("/begun") + " journeys succeeded";
    }
    return base::oneLine(out);
}

}  // namespace

std::vector<run::Finding> findingsIn(const base::Json& holder) {
    std::vector<run::Finding> out;
    for (const auto& one : base::arrayAt(holder, "/findings")) {
        out.push_back({.reason = base::textAt(one, "/reason"),
                       .evidence = base::textAt(one, "/evidence"),
                       .remedy = base::textAt(one, "/remedy"),
                       .link = base::textAt(one, "/link")});
    }
    return out;
}

std::vector<std::string> caveatsIn(const base::Json& holder) {
    std::vector<std::string> out;
    for (const auto& one : base::arrayAt(holder, "/caveats")) {
        if (one.is_string()) {
            out.push_back(one.get<std::string>());
        }
    }
    return out;
}

base::Json findingJson(const run::Finding& finding) {
    return {{"reason", finding.reason},
            {"evidence", finding.evidence},
            {"remedy", finding.remedy},
            {"link", finding.link}};
}

void putFindingsAndCaveats(const base::Json& run, base::Json& holder) {
    holder.erase("findings");
    holder.erase("caveats");
    if (const auto* status = base::at(run, "/status")) {
        for (const auto& one : findingsIn(*status)) {
            holder["findings"].push_back(findingJson(one));
        }
    }
    for (const auto& caveat : caveatsOf(run)) {
        holder["caveats"].push_back(base::cutUtf8(caveat, kMaxCaveatBytes));
    }
}

void addFindings(const std::vector<run::Finding>& findings, const std::string& source,
                 std::vector<SharedFinding>& all) {
    for (const auto& one : findings) {
        auto known = std::ranges::find_if(
            all, [&](const SharedFinding& other) { return other.finding.reason == one.reason; });
        if (known == all.end()) {
            known = all.insert(all.end(), {one, {}});
        }
        if (!source.empty() && std::ranges::count(known->seenIn, source) == 0) {
            known->seenIn.push_back(source);
        }
    }
    std::ranges::stable_sort(all, {}, [](const SharedFinding& one) {
        return chaos::findings::rankOf(one.finding.reason);
    });
}

std::vector<SharedFinding> findingsOfRuns(const base::Json& runs) {
    std::vector<SharedFinding> out;
    for (size_t i = runs.size(); i > 0; --i) {
        const auto& one = runs.at(i - 1);
        addFindings(findingsIn(one), base::textAt(one, "/name"), out);
    }
    return out;
}

std::string evidenceLine(const run::Finding& finding) {
    return base::oneLine(finding.reason + ": " + finding.evidence);
}

std::string remedyLine(const run::Finding& finding) {
    return base::oneLine(finding.remedy + (finding.link.empty() ? "" : " (" + finding.link + ")"));
}

std::pair<std::string, std::string> findingProperty(const run::Finding& finding) {
    return {"finding " + finding.reason, finding.evidence + "; to fix it: " + remedyLine(finding)};
}

std::string findingsText(const std::vector<SharedFinding>& all) {
    std::string out = all.empty() ? "" : "What to fix\n";
    for (const auto& one : all) {
        const auto line = [&](const char* label, const std::string& value) {
            if (!value.empty()) {
                out.append("    ").append(label).append(base::oneLine(value)).append("\n");
            }
        };
        out += "  " + evidenceLine(one.finding) + "\n";
        line("seen in: ", sourcesOf(one));
        line("fix: ", one.finding.remedy);
        line("see: ", one.finding.link);
    }
    return out;
}

std::string findingsHtml(const std::vector<SharedFinding>& all) {
    std::string items;
    for (const auto& one : all) {
        const auto sources = sourcesOf(one);
        // The link is plain text, because the manual that it points to is not next to the report.
        items += "<li><b>" + escaped(one.finding.reason) + ":</b> " +
                 escaped(one.finding.evidence) + "<br><b>Fix:</b> " + escaped(one.finding.remedy) +
                 "<p class=\"sub\">" +
                 escaped((sources.empty() ? "" : "seen in " + sources + "; ") + one.finding.link) +
                 "</p></li>";
    }
    return items.empty()
               ? ""
               : "<section class=\"fixes\"><h2>What to fix</h2><ol>" + items + "</ol></section>\n";
}

std::string notesAfterVerdict(const base::Json& holder) {
    std::string out;
    for (const auto& one : findingsIn(holder)) {
        out += "; finding " + evidenceLine(one);
    }
    for (const auto& caveat : caveatsIn(holder)) {
        out += "; caveat: " + base::oneLine(caveat);
    }
    return out;
}

std::string remainingHarm(const base::Json& run) {
    if (base::boolAt(run, "/status/recovery/harmRemains") != true) {
        return "";
    }
    std::string harm;
    for (const auto& one : base::arrayAt(run, "/status/recovery/harm")) {
        harm.append(harm.empty() ? ": " : "; ").append(base::textAt(one, "/message"));
    }
    const auto app = base::textAt(run, "/spec/app");
    // Truncate the harm, so that the whole message with its command fits into a status field.
    constexpr size_t kMaxHarmBytes = 512;
    return "run " + base::textAt(run, "/metadata/name") + " left " + app + " broken" +
           base::cutUtf8(base::oneLine(harm), kMaxHarmBytes) +
           "; to repair it: kubectl scalableapp restart " + app + " -n " +
           base::textAt(run, "/metadata/namespace");
}

std::vector<std::pair<std::string, std::string>> recoveryLines(const base::Json& document) {
    std::vector<std::pair<std::string, std::string>> out;
    for (const auto& harm : base::arrayAt(document, "/recovery/harm")) {
        out.emplace_back("lasting harm", base::oneLine(base::textAt(harm, "/message")));
    }
    for (const auto& repair : base::arrayAt(document, "/recovery/repairs")) {
        const auto worker = base::textAt(repair, "/harm/worker");
        out.emplace_back(base::textAt(repair, "/harm/kind") != "Workers" ? "web pods replaced"
                         : worker.empty()                                ? "worker pods replaced"
                                          : "pods of " + worker + " replaced",
                         repairText(repair));
    }
    if (const auto* closing = base::at(document, "/recovery/closing")) {
        out.emplace_back("closing check", closingText(*closing));
    }
    return out;
}

}  // namespace chaos::report
