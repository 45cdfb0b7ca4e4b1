// The suite's experiment `queue-burst`. Thread safety: pure functions.
#pragma once

#include <vector>

#include "cli/chaos/suite/derive.h"

namespace cli::suite {

// Adds nothing if no worker consumes a queue.
void addQueueBurst(const Subject& subject, const Load& load, std::vector<Experiment>& out);

}  // namespace cli::suite
