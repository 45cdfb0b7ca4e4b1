// Replaces placeholders in the operator's own text templates.
//
//   filled("listen {{port}};", {{"port", "8080"}})     // "listen 8080;"
//
// Never insert user input into an embedded file this way, because the values are not quoted.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace plan {

void fillIn(std::string& text, const std::string& mark, const std::string& value);

// Returns an embedded file (embedded.h) with each {{name}} replaced by its value.
std::string filled(std::string_view file,
                   const std::vector<std::pair<std::string, std::string>>& values);

// Returns the file without its comment lines, so that editing a comment changes no pod template.
std::string withoutComments(std::string_view file);

}  // namespace plan
