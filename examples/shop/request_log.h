// Writes the JSON log lines that `kubectl scalableapp logs --request ID` searches. Thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace shop {

// Returns the X-Request-Id value if it is 8 to 64 letters, digits, '.', '_' or '-', and otherwise
// an empty string.
std::string_view checkedRequestId(std::string_view header);

// Logs one line, unless `id` is empty. `fields` holds extra JSON members, each preceded by a comma.
void logRequest(std::string_view id, std::string_view message, const std::string& fields);

}  // namespace shop
