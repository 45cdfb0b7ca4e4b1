// Format rules for text fields. Each rule is used both by our own validation and by the API server.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/fields.h"

namespace api {

// Requires a field that is already declared to match `pattern`. An empty value counts as absent.
// `pattern` must mean the same in POSIX and in RE2, and have no quote or backslash.
void requirePattern(Fields& from, const char* name, const std::string& value, const char* pattern,
                    const char* remedy);

// Like requirePattern, for each item of a list.
void requirePatternOfItems(Fields& from, const char* name, const std::vector<std::string>& values,
                           const char* pattern, const char* remedy);

// Declares a field that names a Secret whose credentials give access to the application's data.
void readSecretName(Fields& from, const char* name, std::string& out, std::string_view about);

}  // namespace api
