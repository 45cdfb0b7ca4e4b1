// Rows of text as aligned columns.
//
//   std::cout << cli::alignedTable({{"POD", "READY"}, {"shop-web-1", "yes"}});
//
// Thread safety: pure function.
#pragma once

#include <string>
#include <vector>

namespace cli {

// Columns as wide as their widest cell, two spaces between them and before the first.
std::string alignedTable(const std::vector<std::vector<std::string>>& rows);

}  // namespace cli
