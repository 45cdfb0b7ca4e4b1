// Runs a suite's experiments one at a time, and collects their results.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/chaos/chaos_run.h"
#include "cli/chaos/suite/derive.h"
#include "cli/chaos/suite/scorecard.h"

namespace cli::suite {

struct Options {
    Load load;
    int readyTimeoutSeconds = 300;
};

// Runs the experiments that were derived from `app`, and blocks until the last run ends. The
// scorecard has a row for each experiment, even if the suite stops early.
Scorecard runSuite(const ChaosCluster& cluster, const base::Json& app,
                   const std::vector<Experiment>& experiments, const Options& options,
                   std::ostream& progress);

}  // namespace cli::suite
