// Keeps the values of mistyped arguments out of error messages, which end up in CI logs. After
// hideInErrors("API_KEY=abc"), errors show "API_KEY=***". Call it before other threads start.
#pragma once

#include <string>

namespace cli {

// Registers an argument for masking if it is NAME=VALUE or a URL with a password.
void hideInErrors(const std::string& argument);

std::string withoutHiddenValues(std::string message);

}  // namespace cli
