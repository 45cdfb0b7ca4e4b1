// The ordered commands that migrate a Deployment to a ScalableApp without losing a request. The new
// pods serve before the Service switches to them, and the old pods are deleted last.
#pragma once

#include <string>
#include <vector>

#include "cli/adopt/draft.h"
#include "cli/adopt/running.h"

namespace cli::adopt {

struct Step {
    std::string what;
    std::vector<std::string> commands;
    std::string back;  // the shell command that undoes the step; empty if the step changes nothing
};

// The new ScalableApp, and the existing objects that it takes over.
struct Change {
    const api::ScalableApp& app;
    const base::Json* service = nullptr;  // null if the application gets a new Service
    const base::Json* ingress = nullptr;
    bool keepsAutoscaler = false;  // the existing autoscaler stays and scales the ScalableApp
};

std::vector<Step> stepsOf(const Running& running, const Change& change);

}  // namespace cli::adopt
