// Warns about settings that stay in effect after `deploy -f`, although the file lacks them.
#pragma once

#include "cli/common/lookup.h"
#include "cli/common/manifest.h"

namespace cli {

// Prints at most one warning for the spec, and one for each Deployment.
void warnOfForeignSettings(const NamedApp& app, const Manifest& inFile);

}  // namespace cli
