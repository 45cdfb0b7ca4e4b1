// Reads a .env file as python-dotenv and Node's dotenv do. A line that they read differently is
// refused, because a guess would silently store another value than the program had.
// No error quotes the input. Thread safety: pure functions.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "base/result.h"

namespace cli {

struct EnvValue {
    std::string text;
    bool wasQuoted = false;
    bool hadComment = false;
};

using EnvValues = std::map<std::string, EnvValue>;

// Whether Kubernetes accepts it as a key of a Secret.
bool isSecretKey(std::string_view text);

// `text` has no byte-order mark. Error: the line's number, the cause and the remedy.
base::Result<EnvValues> parseEnvFile(const std::string& text);

}  // namespace cli
