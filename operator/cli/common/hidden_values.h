// Keeps the values of mistyped arguments out of error messages, which reach the logs of pipelines.
//
//   cli::hideInErrors("API_KEY=abc");
//   cli::complain("no ScalableApp \"API_KEY=abc\"");   // prints "API_KEY=***"
//
// Thread safety: call hideInErrors() before other threads start.
#pragma once

#include <string>

namespace cli {

// Has an effect if the argument is NAME=VALUE, or a URL with a password.
void hideInErrors(const std::string& argument);

std::string withoutHiddenValues(std::string message);

}  // namespace cli
