// Reads a .env file as python-dotenv and Node's dotenv do. A line on which those two disagree is
// refused, because a guess could silently store a wrong value. No error quotes the input.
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

// Whether Kubernetes accepts the text as a key of a Secret.
bool isSecretKey(std::string_view text);

// Parses `text`, which must have no byte-order mark. An error gives the line, cause and remedy.
base::Result<EnvValues> parseEnvFile(const std::string& text);

}  // namespace cli
