// The command line of `copy`, and the values that have to be parsed.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace cli::copying {

struct Flags {
    std::string source = {};
    std::string name = {};
    std::string namespace_ = {};  // empty: the source's namespace
    bool apply = false;
    bool load = false;
    bool empty = false;
    bool allowEgress = false;
    std::string time = {};
    std::string image = {};
    std::string host = {};
    std::string tlsSecret = {};
    std::string secret = {};
    std::optional<std::string> mask = {};
    std::optional<std::string> expires = {};
    std::vector<std::string> with = {};
    std::vector<std::string> env = {};      // NAME=VALUE
    std::vector<std::string> envFrom = {};  // names of Secrets
    std::vector<std::string> regions = {};  // NAME=DATABASE,WEB
    std::optional<double> maxLockSeconds = {};
    int timeoutSeconds = 7200;

    bool asksFor(const std::string& part) const;
};

// Returns the values that --with accepts.
const std::vector<std::string>& optionalParts();

// Returns --mask as a container's command. Plain words get no shell, which the image may lack.
base::Result<std::vector<std::string>> maskCommand(const std::string& text);

// Parses a duration such as "3d", "12h", "90m" or "45s".
base::Result<std::chrono::seconds> lifetimeOf(const std::string& text);

}  // namespace cli::copying
