// The retained runs of a ChaosSchedule over time: `chaos report --schedule`.
//
//   auto history = report::historyDocument(schedule, runs);
//   std::cout << report::historyHtml(history);
//
// An edit of the experiment starts a new group of runs, because their figures are not comparable.
// Thread safety: pure.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace chaos::report {

// `runs`: those that the schedule owns, in any order. Groups and their runs are oldest first.
base::Json historyDocument(const base::Json& schedule, std::vector<base::Json> runs);
std::string historyHtml(const base::Json& history);

// For a table: the heading of an item of `experiments`, and the row of one of its runs.
std::string groupTitle(const base::Json& group);
std::vector<std::string> historyCells(const base::Json& entry);

// "RUN: CAVEAT" for each caveat of a group's runs.
std::vector<std::string> historyWarnings(const base::Json& group);

// Whether a run has the experiment that its schedule has now.
bool isOfCurrentExperiment(const base::Json& run, const base::Json& schedule);

}  // namespace chaos::report
