// The input of `secret set`. No error quotes it. Blocking: it reads a file or standard input.
#pragma once

#include <string>

#include "base/result.h"
#include "cli/everyday/env_file.h"

namespace cli {

// Reads `file`, or standard input if that is empty. A terminal is asked for one line, without echo.
// With a `key`, the input is its value. Without one, it is a .env file.
base::Result<EnvValues> readSecretValues(const std::string& file, const std::string& key);

}  // namespace cli
