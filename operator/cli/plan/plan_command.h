// `kubectl scalableapp plan -f FILE [--diff]`: offline the objects, with a cluster the difference.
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

// Prints their errors and warnings, and returns the exit code.
int checkManifests(const Manifests& manifests);

// As `plan --diff`, but an account that may not read the application's objects only gets a warning.
// `ofOthers` are the changes of the file's other documents.
int previewChanges(const Globals& globals, const Manifests& manifests,
                   const std::vector<Change>& ofOthers, bool showValues);

// Answers the exit code: 1 for an app that breaks a rule, 2 for a file that cannot be read.
int planCommand(const Globals& globals, const PlanFlags& flags);

}  // namespace cli
