// Detects gaps in a run's measurements, caused for example by a lack of CPU. Such gaps make the
// run's figures unreliable.
#pragma once

#include <string>

#include "chaos/model/status.h"

namespace chaos::verdict {

// Returns a warning that names each observer that missed at least a fifth of the time it should
// have measured, or "". The observers are the HTTP probe, the chaos controller, and the ledgers,
// which send test writes and test messages.
std::string starvation(const run::Status& status);

}  // namespace chaos::verdict
