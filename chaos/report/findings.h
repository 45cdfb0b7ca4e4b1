// The findings of runs, and the harm that a run has left, in the words that all outputs share.
//
//   std::vector<report::SharedFinding> all;
//   report::addFindings(report::findingsIn(run.at("status")), "web-pod", all);
//   std::cout << report::findingsText(all);
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json_fwd.h"
#include "chaos/model/recovery.h"

namespace chaos::report {

// `holder`: anything with `findings` and `caveats`, such as a document or a schedule's status.
std::vector<run::Finding> findingsIn(const base::Json& holder);
std::vector<std::string> caveatsIn(const base::Json& holder);
// Sets these two fields of `holder` to those of a ChaosRun, or removes them.
void putFindingsAndCaveats(const base::Json& run, base::Json& holder);
base::Json findingJson(const run::Finding& finding);

// One reason, however many runs have found it.
struct SharedFinding {
    run::Finding finding;  // of the first of them
    std::vector<std::string> seenIn;
};

// Keeps `all` sorted, the worst first. An empty `source` is not listed.
void addFindings(const std::vector<run::Finding>& findings, const std::string& source,
                 std::vector<SharedFinding>& all);
// Of documents or history entries, oldest first. The evidence is that of the newest.
std::vector<SharedFinding> findingsOfRuns(const base::Json& runs);

// The section "What to fix". Empty without findings.
std::string findingsText(const std::vector<SharedFinding>& all);
std::string findingsHtml(const std::vector<SharedFinding>& all);

// "CPULimit: EVIDENCE", and "REMEDY (LINK)". Each is one line.
std::string evidenceLine(const run::Finding& finding);
std::string remedyLine(const run::Finding& finding);
// The name and value of a JUnit property.
std::pair<std::string, std::string> findingProperty(const run::Finding& finding);

// "; finding CPULimit: EVIDENCE; caveat: TEXT", to follow a verdict. Empty if there is neither.
std::string notesAfterVerdict(const base::Json& holder);

// What a ChaosRun has left broken, and the command that repairs it. Empty if no harm remains.
std::string remainingHarm(const base::Json& run);

// A labelled line for each harm, each repair and the closing check of a document.
std::vector<std::pair<std::string, std::string>> recoveryLines(const base::Json& document);

}  // namespace chaos::report
