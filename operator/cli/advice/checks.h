// The resources that can limit an application, their usage, and the step that adds more of each.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "cli/load/load.h"

namespace cli::advice {

// The `pressure` of a check from which its step is recommended.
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
    bool isPrecaution = false;         // the step is suggested even while it is not due
};

// Returns a check for each resource that was measured.
std::vector<Check> checksOf(const api::ScalableApp& app, const load::Load& load);

// Parts of checksOf() that are implemented in other files of this directory.
void checkDatabase(const api::ScalableApp& app, const load::Load& load, std::vector<Check>& out);
void checkProxies(const api::ScalableApp& app, const load::Load& load, std::vector<Check>& out);
// Describes the pods' CPU usage, for example "95 % of the CPU limit of 200m".
std::string cpuEvidence(const load::Pods& pods);

}  // namespace cli::advice
