// Converts a running Deployment and its related objects to an equivalent ScalableApp, and lists the
// migration steps. The resulting manifest is one that the operator accepts.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"
#include "cli/adopt/running.h"
#include "cli/adopt/steps.h"

namespace cli::adopt {

struct Adoption {
    base::Json manifest;
    std::vector<std::string> notes;  // the settings that the manifest cannot express
    std::vector<Step> steps;
};

// Converts the Deployment. If `name` is empty, the ScalableApp gets the name of the Service.
base::Result<Adoption> adoptionOf(const Running& running, const std::string& name);

}  // namespace cli::adopt
