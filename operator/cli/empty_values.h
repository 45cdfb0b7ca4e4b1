// An empty argument usually is a variable that a pipeline has not set. To read it as "not given"
// would deploy the file's old image, or restore the latest moment. So every flag and positional
// argument refuses it, except those that empty_values.cpp lists.
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace cli {

// `command` is its words, such as "chaos abort". `argument` is "--reason", or a positional's name.
bool mayBeEmpty(const std::string& command, const std::string& argument);

// Turns "--flag=" into "--flag" and "", because CLI11 would take the next word as the value.
std::vector<std::string> withExplicitEmptyValues(const std::vector<std::string>& words);

// `typed`: the program and the commands that were parsed, outermost first. `words`: as typed.
std::optional<std::string> emptyValueError(const std::vector<const CLI::App*>& typed,
                                           const std::vector<std::string>& words);

}  // namespace cli
