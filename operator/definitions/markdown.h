// Turns text that was written for a terminal into Markdown.
#pragma once

#include <string>
#include <string_view>

namespace definitions {

// Returns the text escaped for a table cell. Code spans stay code spans.
inline std::string escapeMarkdown(std::string_view text) {
    std::string out;
    bool inCode = false;
    for (const char c : text) {
        inCode = inCode != (c == '`');
        if (c == '|' || (!inCode && (c == '<' || c == '*' || c == '$'))) {
            out += '\\';
        }
        out += c == '\n' ? ' ' : c;
    }
    return out;
}

}  // namespace definitions
