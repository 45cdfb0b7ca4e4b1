// Checks how close an application is to the limit of each resource, such as the web pods' CPU, and
// suggests a scaling step that raises the limit.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "cli/load/load.h"

namespace cli::advice {

// The resource usage (Check::pressure) at or above which a scaling step is due.
inline constexpr double kDue = 0.8;

struct Change {
    std::string pointer;  // a JSON pointer relative to /spec
    base::Json value;
};

struct Check {
    std::string id;       // for example "WebCPU"
    double pressure = 0;  // the resource's usage; 1 means at its limit
    std::string evidence;
    std::string step = {};
    std::vector<Change> changes = {};  // empty if the step does not change the manifest
    // If true, `step` is offered as a suggestion even while `pressure` is below kDue.
    bool isPrecaution = false;
};

// Returns a check for each resource that was measured.
std::vector<Check> checksOf(const api::ScalableApp& app, const load::Load& load);

// Parts of checksOf() that are implemented in other files of this directory.
void checkDatabase(const api::ScalableApp& app, const load::Load& load, std::vector<Check>& out);
void checkProxies(const api::ScalableApp& app, const load::Load& load, std::vector<Check>& out);
// Describes the pods' CPU usage, for example "95 % of the CPU limit of 200m".
std::string cpuEvidence(const load::Pods& pods);

}  // namespace cli::advice
