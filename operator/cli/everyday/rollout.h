// Follows a change until the application is Ready with it, or cannot become so.
#pragma once

#include <string>
#include <vector>

#include "base/json_fwd.h"
#include "cli/common/lookup.h"

namespace cli {

inline constexpr int kDefaultRolloutSeconds = 3600;

struct RolloutGoal {
    std::string image = {};  // that the spec has or is about to get; empty: any
    // A restart changes no generation of the application, so these have to finish their rollout too.
    std::vector<std::string> deployments = {};
    int timeoutSeconds = kDefaultRolloutSeconds;
};

struct RolloutState {
    enum class Step { AwaitsImage, AwaitsOperator, Running, Serves, Failed };
    Step step = Step::Running;
    std::string message;
};

// A pure function of the resource with its status.
RolloutState rolloutStateOf(const base::Json& app, const std::string& image);

// Prints the progress and the migration's log, and returns the exit code.
int followRollout(const NamedApp& app, const RolloutGoal& goal);

}  // namespace cli
