// Formats rows of text as aligned columns.
#pragma once

#include <string>
#include <vector>

namespace cli {

// Returns the table. Each column is as wide as its widest cell, and has two spaces before it.
std::string alignedTable(const std::vector<std::vector<std::string>>& rows);

}  // namespace cli
