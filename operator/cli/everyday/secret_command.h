// `kubectl scalableapp secret set` and `secret unset`: change keys of a Secret with the user's
// rights, and restart the processes that read it.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command.h"
#include "cli/everyday/rollout.h"

namespace cli {

inline constexpr const char* kValueAsArgument =
    "name only the key, and give its value on standard input or with --from-file: other users and "
    "the shell's history can see arguments";

struct SecretFlags {
    std::string name;
    std::string key;                // of `set`; empty: the input is a .env file
    std::vector<std::string> keys;  // of `unset`
    std::string secret;             // empty: the only one
    std::string file;               // empty: standard input
    int timeoutSeconds = kDefaultRolloutSeconds;
};

int secretSetCommand(const Globals& globals, const SecretFlags& flags);
int secretUnsetCommand(const Globals& globals, const SecretFlags& flags);

}  // namespace cli
