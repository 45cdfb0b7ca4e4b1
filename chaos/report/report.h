// A finished run for people and for programs, all from one ChaosRun and nothing else.
//
//   auto document = report::document(run);     // as chaos/report/schema.json says
//   report::html(document);                    // one page with everything in it, no other file
//   report::junit({document});                 // for a build server
//   report::text(document);                    // for a terminal
//
// Thread safety: pure.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace chaos::report {

// `run`: the whole ChaosRun as the API server gave it; works for one that is still going on.
base::Json document(const base::Json& run);

// Those of the status. For a run that stored none, they are worked out again.
std::vector<std::string> caveatsOf(const base::Json& run);

// The document's `warning`, which every format shows before the verdict; empty if it has none.
std::string warningOf(const base::Json& run);

// Whether that warning says that the load may never have met the fault.
bool mayHaveMissedItsFault(const base::Json& run);

std::string html(const base::Json& document);
std::string junit(const std::vector<base::Json>& documents);
std::string text(const base::Json& document);

// The picture alone: load, errors, latency and ready pods over time, with the fault's marks.
// `width`: of the screen in pixels; text keeps its size.
inline constexpr double kDeskWidth = 1100;
inline constexpr double kPhoneWidth = 400;
std::string timelinePicture(const base::Json& document, double width = kDeskWidth);

// For text inside of HTML and XML, quotes included.
std::string escaped(const std::string& text);

// How long errors lasted and their worst five seconds; empty for a run without these measures.
std::string errorSummary(const base::Json& document);

// "3 (shop:2), generation 5", from a document or a run's status; empty if the run noted no release.
std::string releaseText(const base::Json& document);

// Whether the item `index` of a document's `reasons` speaks against the application.
bool isBrokenReason(const base::Json& document, size_t index);

// What a run has left broken, with the repair, and where its verdict is explained. Empty for a
// Resilient run.
std::vector<std::string> nextSteps(const base::Json& document);

// "from A to B": the digests of the web pods' templates, if a rollout was part of the run.
std::string rolloutText(const base::Json& document);

// An item of `measurements.writes.shards`: "0 of 80 lost, 3 failed, longest gap 4.5 s".
std::string shardOutcome(const base::Json& shard);

}  // namespace chaos::report
