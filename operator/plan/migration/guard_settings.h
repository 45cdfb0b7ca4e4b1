// The settings that the PostgreSQL pods get for `migration.guard`, which stops harmful migrations:
// the ID of the running release, and the migration attempt to watch.
#pragma once

#include "plan/database/bundle.h"

namespace plan {

DatabaseFeature guardFeature();

}  // namespace plan
