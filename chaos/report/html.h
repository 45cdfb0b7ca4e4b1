// The parts that all HTML reports share, so that they look alike.
#pragma once

#include <string>

namespace chaos::report {

// Returns a complete page with the reports' style sheet. It escapes `title`, but not `body`.
std::string page(const std::string& title, const std::string& body);

// Returns a table cell with `text`, which it escapes. `style` is a class of the style sheet.
std::string cell(const std::string& text, const char* style = "");

// Returns a box for the top of a page with `text`, which it escapes. Returns "" for an empty text.
std::string warningBox(const std::string& text);

// Returns a large `number` with the caption `what`, and escapes both. Returns "" without a number.
std::string tile(const std::string& number, const std::string& what);

}  // namespace chaos::report
