// Applies a strategic merge patch to a pod template, as `kubectl patch` does.
//
// Maps are merged, and null removes a field. Lists whose items have a key (containers, volumes, env
// and so on) are merged item by item: an item with a new key is added, and `"$patch": "delete"`
// removes one. `"$patch": "replace"` in a map replaces the map. Every other list is replaced as a
// whole.
#pragma once

#include "base/json.h"
#include "base/result.h"

namespace plan {

// Returns an error for a list item without its key or for an unknown directive. `object` is
// unusable after an error.
base::Status strategicMerge(base::Json& object, const base::Json& patch);

// Returns the patch that turns `from` into `to`, apart from the order of list items. The patch
// removes a map with `"$patch": "delete"`, and any other field with null.
base::Json strategicDifference(const base::Json& from, const base::Json& to);

}  // namespace plan
