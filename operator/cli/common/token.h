// Generates values for fields that trigger an action whenever they change, such as
// `cdn.purgeToken`.
#pragma once

#include <string>

namespace cli {

// Returns a value such as "2026-01-31T12:00:00Z-123456", which differs even within one second.
std::string freshToken();

}  // namespace cli
