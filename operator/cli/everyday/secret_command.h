// `kubectl scalableapp secret set`: changes keys of a Secret with the user's rights, and restarts the
// processes that read it.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "cli/common/command.h"
#include "cli/everyday/rollout.h"

namespace cli {

inline constexpr const char* kValueAsArgument =
    "name only the key, and give its value on standard input or with --from-file: other users and "
    "the shell's history can see arguments";

struct SecretFlags {
    std::string name;
    std::string key;     // empty: the input has lines of KEY=VALUE
    std::string secret;  // empty: the only one
    std::string file;    // empty: standard input
    int timeoutSeconds = kDefaultRolloutSeconds;
};

// A pure function. Error: why that Secret may not be changed, or which ones there are.
base::Result<std::string> secretToChange(const api::ScalableApp& app, const std::string& named);

int secretSetCommand(const Globals& globals, const SecretFlags& flags);

}  // namespace cli
