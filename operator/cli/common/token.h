// Generates values for fields whose every change triggers an action, such as `cdn.purgeToken`.
#pragma once

#include <string>

namespace cli {

// Returns a value such as "2026-01-31T12:00:00Z-123456", which differs even within one second.
std::string freshToken();

}  // namespace cli
