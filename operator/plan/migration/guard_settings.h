// What the guard of migrations tells the members: which release runs, and which run to guard.
//
// Thread safety: pure functions.
#pragma once

#include "plan/database/bundle.h"

namespace plan {

DatabaseFeature guardFeature();

}  // namespace plan
