// Reports all runs of one generation of an experiment together: their statistics, and each run's
// document. report::junit(documentsOf(series)) gives one JUnit file for all of them.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace chaos::report {

// Builds the report from the API objects. It sorts `runs`, and omits those of other generations.
base::Json seriesDocument(const base::Json& experiment, std::vector<base::Json> runs);
std::string seriesText(const base::Json& series);
std::vector<base::Json> documentsOf(const base::Json& series);

}  // namespace chaos::report
