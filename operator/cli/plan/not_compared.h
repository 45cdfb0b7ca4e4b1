// What a comparison with the cluster says of the objects that the user may not read. They must never
// look unchanged, new or kept.
//
// Thread safety: pure functions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/plan/changes.h"

namespace cli {

// Marks the changes of those kinds as unknown, and adds the objects that only `live`, the resource in
// the cluster, asks for.
void markNotCompared(const std::set<std::string>& kinds, const base::Json& live,
                     std::vector<Change>& changes);

// If no object can be compared: the change of the spec itself, and whether it can delete data.
Change changeOfSpecOnly(const base::Json& manifest, const base::Json& live, const std::string& why);

}  // namespace cli
