// docs/commands.md: every command of the plugin, with the options and examples of its --help.
//
//   page = definitions::commandsPage();
//
// Thread safety: pure function.
#pragma once

#include <string>

namespace definitions {

std::string commandsPage();

}  // namespace definitions
