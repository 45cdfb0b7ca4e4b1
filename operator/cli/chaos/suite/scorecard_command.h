// `kubectl scalableapp chaos scorecard RUN...`: the suite's scorecard, for runs that have finished.
// The exit codes are those of `chaos suite`.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command.h"

namespace cli::suite {

struct ScorecardFlags {
    std::vector<std::string> runs;
    std::string format = "text";  // text | json | yaml | html | junit
};

int scorecardCommand(const Globals& globals, const ScorecardFlags& flags);

}  // namespace cli::suite
