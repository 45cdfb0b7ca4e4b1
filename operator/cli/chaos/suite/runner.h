// Runs a suite's experiments one at a time, and collects their results.
//
//   auto card = suite::runSuite(cluster, app, experiments, options, std::cerr);
//
// Thread safety: none. Blocking: until the last run ends.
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

// `app`: the ScalableApp that `experiments` were derived from. The scorecard has a row for each of
// them, also if the suite stops early.
Scorecard runSuite(const ChaosCluster& cluster, const base::Json& app,
                   const std::vector<Experiment>& experiments, const Options& options,
                   std::ostream& progress);

}  // namespace cli::suite
