// The request headers that a probe is given on its command line.
//
//   auto headers = probe::parseHeaders({"Host: shop.example.com"});
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace chaos::probe {

using Headers = std::map<std::string, std::string>;

// Each line is "NAME: VALUE". Rejects anything that could change where a request ends.
base::Result<Headers> parseHeaders(const std::vector<std::string>& lines);

}  // namespace chaos::probe
