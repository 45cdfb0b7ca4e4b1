// The pod templates of the application's own programs. Thread safety: a pure function.
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace cli {

// By "web", "migration", "worker/NAME" and "job/NAME".
std::map<std::string, base::Json> processTemplates(const api::ScalableApp& app);

}  // namespace cli
