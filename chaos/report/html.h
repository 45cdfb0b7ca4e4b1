// The parts that all HTML reports share, so that they look alike.
#pragma once

#include <string>

namespace chaos::report {

// A complete page with the reports' style sheet. `title` is escaped; `body` is HTML.
std::string page(const std::string& title, const std::string& body);

// A table cell. `text` is escaped; `style` is a class of the style sheet.
std::string cell(const std::string& text, const char* style = "");

// A box for the top of a page. `text` is escaped. Empty if `text` is empty.
std::string warningBox(const std::string& text);

// A large figure with a caption, both escaped. Empty if `number` is empty.
std::string tile(const std::string& number, const std::string& what);

}  // namespace chaos::report
