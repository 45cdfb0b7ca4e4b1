// A rule on the form of a text field, written once for the offline check and for the API server.
//
//   from.text("region", out.region, {1, 63}, "Region of the bucket.");
//   api::requirePattern(from, "region", out.region, "^[-a-z0-9]+$", "must be the name of a region");
//
// Thread safety: as Fields.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/fields.h"

namespace api {

// An empty value counts as absent. `pattern` must mean the same in POSIX and in RE2, and have no
// quote or backslash.
void requirePattern(Fields& from, const char* name, const std::string& value, const char* pattern,
                    const char* remedy);

// The same for each item of a list.
void requirePatternOfItems(Fields& from, const char* name, const std::vector<std::string>& values,
                           const char* pattern, const char* remedy);

// A text field that names a Secret in the application's namespace.
void readSecretName(Fields& from, const char* name, std::string& out, std::string_view about);

}  // namespace api
