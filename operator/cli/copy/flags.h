// The flags of `kubectl scalableapp copy`, and the parsers for their values.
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
    std::string namespace_ = {};  // the copy's namespace; defaults to the source's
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
    std::vector<std::string> regions = {};  // NAME=DATABASE,WEB: the copy's addresses in a region
    std::optional<double> maxLockSeconds = {};
    int timeoutSeconds = 7200;

    bool asksFor(const std::string& part) const;
};

// Returns the values that --with accepts.
const std::vector<std::string>& optionalParts();

// Converts --mask, the command that anonymizes the copy's data, to a container command. It uses a
// shell only if the text has shell syntax, because the image may have no shell.
base::Result<std::vector<std::string>> maskCommand(const std::string& text);

// Parses a duration such as "3d", "12h", "90m" or "45s".
base::Result<std::chrono::seconds> lifetimeOf(const std::string& text);

}  // namespace cli::copying
