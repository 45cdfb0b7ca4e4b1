// Finds the processes that read a key of a Secret.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/everyday/env_command.h"

namespace cli {

struct KeyReaders {
    bool any = false;
    // Processes whose pods do not start without the key.
    std::vector<std::string> requiredBy;
    // The processes that import the whole Secret but get this variable from another source, by
    // source.
    std::map<std::string, std::vector<std::string>> otherSources;
};

// Returns the readers of `key`. `processes` maps process names to pod templates. `read` has to
// return the Secret as it is after the change.
KeyReaders readersOfKey(const std::map<std::string, base::Json>& processes,
                        const std::string& secret, const std::string& key, const ReadData& read);

}  // namespace cli
