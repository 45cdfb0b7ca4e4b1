// The suite's experiment `queue-burst`, which publishes many messages at once.
#pragma once

#include <vector>

#include "cli/chaos/suite/derive.h"

namespace cli::suite {

// Appends the experiment to `out`, unless no worker consumes a queue.
void addQueueBurst(const Subject& subject, const Load& load, std::vector<Experiment>& out);

}  // namespace cli::suite
