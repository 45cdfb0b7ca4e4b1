// Validates names that become part of the names of objects, containers or volumes.
#pragma once

#include <string>

namespace api {

inline constexpr const char* kLabelCel = "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')";

// Whether `name` matches kLabelCel: lower-case letters, digits and '-', with no '-' at either end.
bool isLabel(const std::string& name);

}  // namespace api
