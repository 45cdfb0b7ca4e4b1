// Removes the request headers with which a visitor could forge an address, host or scheme.
#pragma once

#include <string>

#include "plan/cdn/nginx.h"

namespace plan::nginx {

// Returns the directives that remove the forgeable headers, for an origin's server block.
std::string withoutClaims(const NginxModel& model);

}  // namespace plan::nginx
