// Warns of each data tier and worker that is no longer in the spec but still runs.
//
//   for (auto& warning : plan::keptPartWarnings(releases, "cache", observed)) { ... }
//
// Thread safety: a pure function.
#pragma once

#include <string>
#include <vector>

#include "plan/release/releases.h"
#include "plan/tier.h"

namespace plan {

std::vector<Warning> keptPartWarnings(const Releases& releases, const std::string& tier,
                                      const Observed& observed);

}  // namespace plan
