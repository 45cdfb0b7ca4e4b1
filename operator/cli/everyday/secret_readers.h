// Which processes get a key of a Secret. Thread safety: pure functions, apart from what `read` does.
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
    // Processes that take the whole Secret as variables and get this one from elsewhere, by source.
    std::map<std::string, std::vector<std::string>> otherSources;
};

// `processes`: pod templates by name. `read` answers with the Secret as it is after the change.
KeyReaders readersOfKey(const std::map<std::string, base::Json>& processes,
                        const std::string& secret, const std::string& key, const ReadData& read);

}  // namespace cli
