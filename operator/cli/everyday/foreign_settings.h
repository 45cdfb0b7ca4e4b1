// Warns about settings that stay in effect after `deploy -f`, although the file lacks them.
#pragma once

#include "cli/common/lookup.h"
#include "cli/common/manifest.h"

namespace cli {

// Warns of fields that the live spec has but the file lacks, and of environment variables that were
// added directly to a Deployment.
void warnOfForeignSettings(const NamedApp& app, const Manifest& inFile);

}  // namespace cli
