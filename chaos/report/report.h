// Builds the reports of one ChaosRun. document() returns the JSON report that schema.json
// describes. The other functions render that document as a self-contained HTML page, as JUnit XML
// or as text.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/json.h"
#include "chaos/model/status.h"

namespace chaos::report {

// Returns the JSON report of a whole ChaosRun object. The run may still be in progress.
base::Json document(const base::Json& run);

// A parsed document. The document has the fields of a run's status under their own names.
struct Report : run::Status {
    explicit Report(const base::Json& document);
    // Returns the grade of `reasons[index]`.
    run::Grade gradeOf(size_t index) const;

    std::string namespace_;
    std::string name;
    std::string app;
    std::string fault;
    std::string zone;  // the targeted zone, if any
    std::string warning;
};

using LabelledLines = std::vector<std::pair<std::string, std::string>>;

// Returns a flat object with sorted keys, which is how the API server returns a part of a status.
base::Json withSortedKeys(const base::Json& object);

// Returns the caveats in a run's status, or recomputes them if the run stored none.
std::vector<std::string> caveatsOf(const base::Json& run);
std::vector<std::string> caveatsOf(const base::Json& run, const run::Status& status);

// The document's `warning`, which every format shows before the verdict; empty if it has none.
std::string warningOf(const base::Json& run);

// Whether the run's warning says that the load may never have reached the fault.
bool mayHaveMissedItsFault(const base::Json& run, const run::Status& status);

std::string html(const base::Json& document);
std::string junit(const std::vector<base::Json>& documents);
std::string text(const base::Json& document);

// The screen widths in pixels for timelinePicture(), which plots load, errors, latency and ready
// pods over time, and marks the fault. Its text has the same size at any width.
inline constexpr double kDeskWidth = 1100;
inline constexpr double kPhoneWidth = 400;
std::string timelinePicture(const run::Status& status, double width = kDeskWidth);

// Escapes text for HTML and XML, including quotes.
std::string escaped(const std::string& text);

// How long errors lasted and their worst five seconds; empty for a run without these measures.
std::string errorSummary(const run::Status& status);

// Describes the tested release, such as "3 (shop:2), generation 5", or returns "".
std::string releaseText(const run::Status& status);

// Returns advice for a run that was not Resilient: what it left broken, how to repair that, and
// where its verdict is explained.
std::vector<std::string> nextSteps(const Report& report);

// Returns "from A to B" with the web templates' digests, if a rollout was part of the run.
std::string rolloutText(const run::Status& status);

// Returns text such as "0 of 80 lost, 3 failed, longest gap 4.5 s".
std::string shardOutcome(const probe::ShardAccount& shard);

// Formats a count, or returns "not known".
std::string countOrUnknown(const std::optional<int64_t>& count);
// Returns the start of the run in UTC, such as "2026-01-31T12:00:00", or "".
std::string startText(const run::Status& status);

}  // namespace chaos::report
