// Formats findings and remaining harm, in the wording that all report formats share.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "chaos/report/report.h"

namespace chaos::report {

// Adds the lists `findings` and `caveats` to a JSON report, unless they are empty.
void putFindingsAndCaveats(const std::vector<run::Finding>& findings,
                           const std::vector<std::string>& caveats, base::Json& out);
// Returns a finding as the JSON reports publish it, which is with all of its fields.
base::Json findingJson(const run::Finding& finding);

// A finding, merged over all the runs that reported its reason.
struct SharedFinding {
    run::Finding finding;  // as the first of those runs reported it
    std::vector<std::string> seenIn;
};

// Merges `findings` into `all`, which stays sorted by severity. An empty `source` is not listed.
void addFindings(const std::vector<run::Finding>& findings, const std::string& source,
                 std::vector<SharedFinding>& all);
// Merges the findings of reports or history entries, given oldest first. The newest evidence wins.
std::vector<SharedFinding> findingsOfRuns(const base::Json& runs);

// These return the report section "What to fix", or "" if there are no findings.
std::string findingsText(const std::vector<SharedFinding>& all);
std::string findingsHtml(const std::vector<SharedFinding>& all);

// These format a finding as one line each: "CPULimit: EVIDENCE" and "REMEDY (LINK)".
std::string evidenceLine(const run::Finding& finding);
std::string remedyLine(const run::Finding& finding);
// Returns a finding as the name and value of a JUnit property.
std::pair<std::string, std::string> findingProperty(const run::Finding& finding);

// Returns the text to append to a verdict, such as "; finding CPULimit: EVIDENCE; caveat: TEXT".
std::string notesAfterVerdict(const std::vector<run::Finding>& findings,
                              const std::vector<std::string>& caveats);

// Describes what a ChaosRun left broken, with the repair command. Returns "" if no harm remains.
std::string remainingHarm(const base::Json& run);

// Returns a line for each harm, each repair and the closing check.
LabelledLines recoveryLines(const run::Status& status);

}  // namespace chaos::report
