// Which values of variables a command may print. People also write secrets into manifests and ConfigMaps.
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "base/json_fwd.h"

namespace cli {

inline constexpr const char* kValueNotShown = "(not shown)";

// Empty if the name suggests a secret. Otherwise the value, without the passwords in its URLs.
std::optional<std::string> valueToShow(const std::string& name, const std::string& value);

// The same for each `name` with a `value` in a part of an object, and for options such as `--token=VALUE`.
base::Json withoutSecretValues(base::Json part);

}  // namespace cli
