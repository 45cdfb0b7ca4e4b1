// Reports the retained runs of a ChaosSchedule, for `chaos report --schedule`. Runs are grouped by
// the version of the experiment, because figures from before and after an edit are not comparable.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace chaos::report {

// Builds the history from the schedule's `runs`, given in any order. The result is oldest first.
base::Json historyDocument(const base::Json& schedule, std::vector<base::Json> runs);
std::string historyHtml(const base::Json& history);

// These return the table heading for one experiment's runs, and the table row for one run.
std::string groupTitle(const base::Json& group);
std::vector<std::string> historyCells(const base::Json& entry);

// Returns a line "RUN: CAVEAT" for each warning about the result of a run in `group`.
std::vector<std::string> historyWarnings(const base::Json& group);

// Whether a run's spec matches its schedule's current experiment.
bool isOfCurrentExperiment(const base::Json& run, const base::Json& schedule);

}  // namespace chaos::report
