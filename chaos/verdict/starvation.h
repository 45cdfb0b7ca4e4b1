// Detects that a run's observers missed too much time for its figures to be reliable.
#pragma once

#include <string>

#include "chaos/model/status.h"

namespace chaos::verdict {

// Returns a warning that names each observer (probe, ledger or controller) that missed at least a
// fifth of its time. Returns "" if none did, or if nothing was measured.
std::string starvation(const run::Status& status);

}  // namespace chaos::verdict
