// Removes the API server's default values from a pod template, so that two templates can be
// compared by the fields that their authors set.
#pragma once

#include "base/json.h"

namespace cli::adopt {

base::Json withoutDefaults(base::Json podTemplate);

}  // namespace cli::adopt
