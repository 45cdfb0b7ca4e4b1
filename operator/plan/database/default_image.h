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

// Returns the image to run instead of the default one, or nothing if the default image can use the
// stored data. The result may be the operator's own default for an older PostgreSQL major version.
// That needs no warning, so `step` (the warning's advice to the user) is then empty.
std::optional<KeptImage> keptPostgresImage(const Cluster& db, const Observed& observed);

}  // namespace plan
