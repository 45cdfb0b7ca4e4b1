// Builds the reports of one ChaosRun. document() returns the JSON report that schema.json
// describes. The other functions render that document as a self-contained HTML page, as JUnit XML
// or as text.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace chaos::report {

// Returns the JSON report of a whole ChaosRun object. The run may still be in progress.
base::Json document(const base::Json& run);

// Returns the caveats in a run's status, or recomputes them if the run stored none.
std::vector<std::string> caveatsOf(const base::Json& run);

// The document's `warning`, which every format shows before the verdict; empty if it has none.
std::string warningOf(const base::Json& run);

// Whether the run's warning says that the load may never have reached the fault.
bool mayHaveMissedItsFault(const base::Json& run);

std::string html(const base::Json& document);
std::string junit(const std::vector<base::Json>& documents);
std::string text(const base::Json& document);

// The screen widths in pixels for timelinePicture(), which plots load, errors, latency and ready
// pods over time, and marks the fault. Its text has the same size at any width.
inline constexpr double kDeskWidth = 1100;
inline constexpr double kPhoneWidth = 400;
std::string timelinePicture(const base::Json& document, double width = kDeskWidth);

// Escapes text for HTML and XML, including quotes.
std::string escaped(const std::string& text);

// How long errors lasted and their worst five seconds; empty for a run without these measures.
std::string errorSummary(const base::Json& document);

// Describes the release in a report or a run's status, such as "3 (shop:2), generation 5", or
// returns "".
std::string releaseText(const base::Json& document);

// Whether the item `index` of a document's `reasons` reports a failure of the application.
bool isBrokenReason(const base::Json& document, size_t index);

// Returns advice for a run that was not Resilient: what it left broken, how to repair that, and
// where its verdict is explained.
std::vector<std::string> nextSteps(const base::Json& document);

// Returns "from A to B" with the web templates' digests, if a rollout was part of the run.
std::string rolloutText(const base::Json& document);

// Formats an item of `measurements.writes.shards`: "0 of 80 lost, 3 failed, longest gap 4.5 s".
std::string shardOutcome(const base::Json& shard);

}  // namespace chaos::report
