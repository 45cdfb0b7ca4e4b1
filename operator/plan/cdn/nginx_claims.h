// Keeps what a visitor claims about their address, host and scheme from reaching an origin.
// Thread safety: a pure function.
#pragma once

#include <string>

#include "plan/cdn/nginx.h"

namespace plan::nginx {

// Returns the directives for the hop that connects to an origin.
std::string withoutClaims(const NginxModel& model);

}  // namespace plan::nginx
