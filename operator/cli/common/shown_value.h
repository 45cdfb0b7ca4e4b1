// Decides which values a command may print. Manifests and ConfigMaps can contain secrets too.
#pragma once

#include <optional>
#include <string>

#include "base/json_fwd.h"

namespace cli {

inline constexpr const char* kValueNotShown = "(not shown)";

// Returns the value without the passwords in its URLs, or nothing if the name suggests a secret.
std::optional<std::string> valueToShow(const std::string& name, const std::string& value);

// Returns `part`, a piece of a Kubernetes object, with its secrets masked. It covers passwords in
// URLs, `name`/`value` pairs whose name suggests a secret, and options such as `--token=X`.
base::Json withoutSecretValues(base::Json part);

}  // namespace cli
