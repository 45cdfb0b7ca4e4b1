// Helpers for the Kubernetes client: base64, percent-encoding, Warning headers and file reading.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/percent.h"
#include "base/result.h"

namespace kube {

using base::percentDecode;
using base::percentEncode;

// Decodes standard base64, ignoring line breaks and spaces. Returns nullopt for invalid input.
std::optional<std::string> base64Decode(std::string_view text);
std::string base64Encode(std::string_view bytes);

// Reads a whole file. An error holds only the system's reason, such as "No such file or directory".
base::Result<std::string> readFile(const std::string& path);

// Extracts the messages from a Warning header such as `299 - "text one", 299 - "text two"`.
std::vector<std::string> warningTexts(std::string_view header);

}  // namespace kube
