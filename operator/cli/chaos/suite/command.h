// `kubectl scalableapp chaos suite NAME`: derives chaos experiments from an application and runs
// them. The exit code is 0 if at least one experiment ran and every run was Resilient, 2 for wrong
// usage, and otherwise 1. With --fail-on-findings, a finding also results in 1.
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
