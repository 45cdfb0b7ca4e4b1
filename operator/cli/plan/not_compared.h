// Reports the objects that the user may not read, so that they never look unchanged, new or kept.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/plan/changes.h"

namespace cli {

// Marks the changes of the unreadable `kinds` as unknown, and adds the objects of those kinds that
// only the `live` ScalableApp needs.
void markNotCompared(const std::set<std::string>& kinds, const base::Json& live,
                     std::vector<Change>& changes);

// Describes the spec's change and whether it can delete data, for when no object can be compared.
Change changeOfSpecOnly(const base::Json& manifest, const base::Json& live, const std::string& why);

}  // namespace cli
