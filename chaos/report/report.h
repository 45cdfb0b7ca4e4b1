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

// A parsed JSON report. It extends run::Status, because a report repeats the status fields.
struct Report : run::Status {
    explicit Report(const base::Json& document);
    // Returns how well the run met the expectation that the sentence `reasons[index]` is about.
    run::Grade gradeOf(size_t index) const;

    std::string namespace_;
    std::string name;
    std::string app;
    std::string fault;
    std::string zone;  // the targeted zone, if any
    std::string warning;
};

using LabelledLines = std::vector<std::pair<std::string, std::string>>;

// Returns a copy of a flat JSON object with its keys sorted, as the API server would return them.
base::Json withSortedKeys(const base::Json& object);

// Returns a run's caveats (warnings about its result). Recomputes them if the status has none.
std::vector<std::string> caveatsOf(const base::Json& run);
std::vector<std::string> caveatsOf(const base::Json& run, const run::Status& status);

// Returns a run's caveats as one text, which reports show before the verdict, or "" if it has none.
std::string warningOf(const base::Json& run);

// Whether a caveat of the run says that the test requests may never have been exposed to the fault.
bool mayHaveMissedItsFault(const base::Json& run, const run::Status& status);

std::string html(const base::Json& document);
std::string junit(const std::vector<base::Json>& documents);
std::string text(const base::Json& document);

// timelinePicture() plots load, errors, latency and ready pods over time, and marks the fault.
// These are its widths in pixels for a desktop and a phone. The font size is the same at any width.
inline constexpr double kDeskWidth = 1100;
inline constexpr double kPhoneWidth = 400;
std::string timelinePicture(const run::Status& status, double width = kDeskWidth);

// Escapes text for HTML and XML, including quotes.
std::string escaped(const std::string& text);

// Describes how long errors lasted and their worst five seconds, or returns "" if not measured.
std::string errorSummary(const run::Status& status);

// Returns "3 (shop:2), generation 5" for the tested release 3 with the image shop:2, or "" if none.
std::string releaseText(const run::Status& status);

// Returns advice for a run that was not Resilient: what it left broken, how to repair that, and
// where its verdict is explained.
std::vector<std::string> nextSteps(const Report& report);

// Returns "from A to B" with the web pod template's old and new digest, or "" without a rollout.
std::string rolloutText(const run::Status& status);

// Returns text such as "0 of 80 lost, 3 failed, longest gap 4.5 s".
std::string shardOutcome(const probe::ShardAccount& shard);

std::string countOrUnknown(const std::optional<int64_t>& count);
// Returns the start of the run in UTC, such as "2026-01-31T12:00:00", or "".
std::string startText(const run::Status& status);

}  // namespace chaos::report
