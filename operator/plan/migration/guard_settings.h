// The settings that the migration guard sends to the database members: the running release, and the
// run to guard.
#pragma once

#include "plan/database/bundle.h"

namespace plan {

DatabaseFeature guardFeature();

}  // namespace plan
