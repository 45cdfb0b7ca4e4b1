// Logs the API server's warnings, such as deprecated versions and dropped fields. Thread-safe.
#pragma once

#include <string>
#include <vector>

namespace kube {

// Logs each text once in the life of the process.
void logWarnings(const std::vector<std::string>& texts);

}  // namespace kube
