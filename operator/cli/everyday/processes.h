// The pod templates that run the user's code: web pods, the migration, workers and jobs.
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace cli {

// Returns the pod templates with the keys "web", "migration", "worker/NAME" and "job/NAME".
std::map<std::string, base::Json> processTemplates(const api::ScalableApp& app);

}  // namespace cli
