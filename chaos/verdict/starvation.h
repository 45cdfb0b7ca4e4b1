// Whether a run's observers saw too little for its figures to be taken at face value.
//
//   if (auto warning = verdict::starvation(status); !warning.empty()) { print(warning); }
//
// Thread safety: pure.
#pragma once

#include <string>

#include "chaos/model/status.h"

namespace chaos::verdict {

// A sentence that names each of probe, ledgers and controller that missed at least a fifth of its
// time. Empty if none did, or if nothing was measured.
std::string starvation(const run::Status& status);

}  // namespace chaos::verdict
