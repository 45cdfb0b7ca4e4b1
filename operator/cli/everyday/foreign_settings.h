// Names the settings that are in force after `deploy -f`, although its file lacks them.
// Blocking: one request for each Deployment, none of which writes.
#pragma once

#include "cli/common/lookup.h"
#include "cli/common/manifest.h"

namespace cli {

// Prints a warning for the spec, and one for each Deployment.
void warnOfForeignSettings(const NamedApp& app, const Manifest& inFile);

}  // namespace cli
