// Makes untrusted text safe to include in a message.
#pragma once

#include <string>
#include <string_view>

namespace base {

// Escapes control characters as \n, \r, \t or \xNN, so that the text stays on one line and cannot
// move a terminal's cursor.
std::string oneLine(std::string_view text);

// The first `bytes` of the text, or fewer if that would split a UTF-8 sequence.
std::string cutUtf8(std::string_view text, size_t bytes);

}  // namespace base
