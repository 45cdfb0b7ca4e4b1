// Builds one report, with statistics and each run's own report, for all runs of an experiment at
// its current `metadata.generation`. report::junit(documentsOf(series)) turns it into a JUnit file.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace chaos::report {

// Builds the report. It sorts `runs`, and omits runs of other generations of the experiment.
base::Json seriesDocument(const base::Json& experiment, std::vector<base::Json> runs);
std::string seriesText(const base::Json& series);
std::vector<base::Json> documentsOf(const base::Json& series);

}  // namespace chaos::report
