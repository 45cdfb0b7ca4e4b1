// The input of `secret set`. No error quotes it. Thread safety: pure functions, except readSecretInput().
#pragma once

#include <map>
#include <string>

#include "base/result.h"

namespace cli {

using SecretValues = std::map<std::string, std::string>;

bool isSecretKey(const std::string& text);

// Lines of KEY=VALUE, as in a .env file: with comments, `export` and quotes around a value.
base::Result<SecretValues> parseAssignments(const std::string& text);

// Without the byte-order mark and the line end that editors and `echo` add.
base::Result<std::string> typedValue(std::string text);

// Of the file, or of standard input if `file` is empty. A terminal is asked for one line, without echo.
base::Result<std::string> readSecretInput(const std::string& file, const std::string& prompt);

}  // namespace cli
