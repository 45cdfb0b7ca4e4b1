// Generates docs/commands.md: every command of the plugin, with its options and examples.
#pragma once

#include <string>

namespace definitions {

std::string commandsPage();

}  // namespace definitions
