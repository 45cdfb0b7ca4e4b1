// Keeps the headers in which a visitor claims an address, host or scheme from reaching an origin.
#pragma once

#include <string>

#include "plan/cdn/nginx.h"

namespace plan::nginx {

// Returns the directives that remove those headers, for the server that connects to an origin.
std::string withoutClaims(const NginxModel& model);

}  // namespace plan::nginx
