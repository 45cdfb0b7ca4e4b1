// Chooses the image of a database whose spec names none, so that its data keeps its major version
// (stateful/data_image.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/tier.h"

namespace plan {

// Returns 17 for the tags 17.12, 17-3.5, pg17 and 2.17.0-pg17, and 0 if the tag names no version.
int64_t majorOfImage(const std::string& image);

// Returns the image to run instead of the default, or nothing if the default fits the data. The
// result has no `step` if its image is the default of an earlier major version, because the user
// then has nothing to do.
std::optional<KeptImage> keptPostgresImage(const Cluster& db, const Observed& observed);

}  // namespace plan
