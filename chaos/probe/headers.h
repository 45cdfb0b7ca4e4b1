// Parses the request headers from a probe's command line.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace chaos::probe {

using Headers = std::map<std::string, std::string>;

// Each line is "NAME: VALUE". Rejects control characters, and headers such as Content-Length that
// could change where a request ends.
base::Result<Headers> parseHeaders(const std::vector<std::string>& lines);

}  // namespace chaos::probe
