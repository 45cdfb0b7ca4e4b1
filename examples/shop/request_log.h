// JSON log lines that `kubectl scalableapp logs --request ID` finds.
//
//   shop::logRequest(request.id, "order handled", ",\"key\":" + shop::jsonText(key));
//
// Thread safety: any thread.
#pragma once

#include <string>
#include <string_view>

namespace shop {

// The value of X-Request-Id, or nothing unless it is 8 to 64 letters, digits, '.', '_' and '-'.
std::string_view checkedRequestId(std::string_view header);

// `fields`: further JSON members, each after a comma. Logs nothing without an ID.
void logRequest(std::string_view id, std::string_view message, const std::string& fields);

}  // namespace shop
