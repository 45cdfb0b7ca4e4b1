// Generates shell completion from the command definitions, so that the two cannot disagree.
#pragma once

#include <string>

namespace CLI {
class App;
}

namespace cli {

// Returns the script for `shell` (bash, zsh or fish). It completes `kubectl-scalableapp` and, where
// the shell allows, `kubectl scalableapp`.
std::string completionScript(const CLI::App& app, const std::string& shell);

}  // namespace cli
