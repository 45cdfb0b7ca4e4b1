// `kubectl scalableapp chaos suite NAME`: a game day without manifests.
//
//   return suite::command(globals, {.name = "shop", .only = {"web-pod"}});
//
// Exit codes: 0 at least one experiment ran and every run was Resilient, 1 otherwise or for a
// finding under --fail-on-findings, 2 wrong usage.
#pragma once

#include <string>
#include <vector>

#include "cli/chaos/suite/runner.h"
#include "cli/common/command.h"

namespace cli::suite {

struct Flags {
    std::string name;
    std::vector<std::string> only;
    std::string format = "text";  // text | json | yaml | html | junit
    bool print = false;
    std::string loadFile;
    Options options;
};

int command(const Globals& globals, const Flags& flags);

}  // namespace cli::suite
