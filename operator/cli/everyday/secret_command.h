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
    std::string key;                // for `set`; if empty, the input is a .env file
    std::vector<std::string> keys;  // for `unset`
    std::string secret;             // the Secret's name; defaults to the application's only one
    std::string file;               // the input file; defaults to standard input
    int timeoutSeconds = kDefaultRolloutSeconds;
};

int secretSetCommand(const Globals& globals, const SecretFlags& flags);
int secretUnsetCommand(const Globals& globals, const SecretFlags& flags);

}  // namespace cli
