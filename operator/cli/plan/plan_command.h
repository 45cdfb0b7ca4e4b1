// `kubectl scalableapp plan -f FILE`: prints the generated objects, or with --diff their changes.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command.h"
#include "cli/common/manifest.h"
#include "cli/plan/changes.h"

namespace cli {

struct PlanFlags {
    std::vector<std::string> files;  // "-" is standard input
    bool diff = false;
    bool showValues = false;
};

// Prints the manifests' errors and warnings, and returns the exit code.
int checkManifests(const Manifests& manifests);

// Prints the changes before a deploy, like `plan --diff`, but does not fail on objects that the
// user may not read. `ofOthers` are the changes to the file's objects other than ScalableApps.
int previewChanges(const Globals& globals, const Manifests& manifests,
                   const std::vector<Change>& ofOthers, bool showValues);

// Returns the exit code: 1 for an invalid application, and 2 for a file that cannot be read.
int planCommand(const Globals& globals, const PlanFlags& flags);

}  // namespace cli
