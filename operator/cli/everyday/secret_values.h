// Reads the input of `secret set`. Error messages never quote the input, because it is secret.
#pragma once

#include <string>

#include "base/result.h"
#include "cli/everyday/env_file.h"

namespace cli {

// Reads `file`, or standard input if `file` is empty. From a terminal, it reads one line without
// echo. With a `key`, the input is that key's value. Without one, the input is a .env file.
base::Result<EnvValues> readSecretValues(const std::string& file, const std::string& key);

}  // namespace cli
