// Blanks in a text that the product itself has, filled in.
//
//   fillIn(command, "$POD", "shop-web-x2");
//   filled("listen {{port}};", {{"port", "8080"}})     // "listen 8080;"
//
// What people write never goes into an embedded file this way: it would have to be quoted for the
// language of the file. Thread safety: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace plan {

// Puts `value` wherever `mark` stands.
void fillIn(std::string& text, const std::string& mark, const std::string& value);

// A file that the build embeds (embedded.h) and that needs constants of the code.
std::string filled(std::string_view file,
                   const std::vector<std::pair<std::string, std::string>>& values);

// Without the lines that are comments: for files that explain themselves, while their text in a pod
// has to stay the same.
std::string withoutComments(std::string_view file);

}  // namespace plan
