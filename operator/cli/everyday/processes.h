// The pod templates of the application's own programs.
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace cli {

// Returns the pod templates with the keys "web", "migration", "worker/NAME" and "job/NAME".
std::map<std::string, base::Json> processTemplates(const api::ScalableApp& app);

}  // namespace cli
