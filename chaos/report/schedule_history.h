// Reports the retained runs of a ChaosSchedule over time, for `chaos report --schedule`. An edit of
// the experiment starts a new group of runs, because the figures are not comparable.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace chaos::report {

// Builds the history from the schedule's `runs`, given in any order. The result is oldest first.
base::Json historyDocument(const base::Json& schedule, std::vector<base::Json> runs);
std::string historyHtml(const base::Json& history);

// These return the table heading for an item of `experiments`, and the table row for one run.
std::string groupTitle(const base::Json& group);
std::vector<std::string> historyCells(const base::Json& entry);

// "RUN: CAVEAT" for each caveat of a group's runs.
std::vector<std::string> historyWarnings(const base::Json& group);

// Whether a run's spec matches its schedule's current experiment.
bool isOfCurrentExperiment(const base::Json& run, const base::Json& schedule);

}  // namespace chaos::report
