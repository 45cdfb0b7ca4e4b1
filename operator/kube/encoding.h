// Small text codecs and file reading that the kube layer shares.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace kube {

// Encodes all but the RFC 3986 unreserved characters as %XX, for a path segment or a query.
std::string percentEncode(std::string_view text);

// Decodes each %XX sequence, and leaves all other text unchanged.
std::string percentDecode(std::string_view text);

// Decodes standard base64, ignoring line breaks and spaces. Returns nullopt for invalid input.
std::optional<std::string> base64Decode(std::string_view text);
std::string base64Encode(std::string_view bytes);

// Reads a whole file. An error holds only the system's reason, such as "No such file or directory".
base::Result<std::string> readFile(const std::string& path);

// Extracts the messages from a Warning header such as `299 - "text one", 299 - "text two"`.
std::vector<std::string> warningTexts(std::string_view header);

// Removes leading and trailing white space.
std::string_view trim(std::string_view text);

}  // namespace kube
