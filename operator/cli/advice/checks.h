// The resources that can limit an application, how much of each is in use, and the step that adds more.
//
//   for (const advice::Check& check : advice::checksOf(app, load)) { check.pressure; }
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "cli/load/load.h"

namespace cli::advice {

// A step is due from this pressure on.
inline constexpr double kDue = 0.8;

struct Change {
    std::string pointer;  // below /spec
    base::Json value;
};

struct Check {
    std::string id;       // "WebCPU"
    double pressure = 0;  // 1: at the limit
    std::string evidence;
    std::string step = {};
    std::vector<Change> changes = {};  // empty if the step is not one in the manifest
    bool isPrecaution = false;         // the step is suggested even while it is not due
};

// Leaves out what was not measured.
std::vector<Check> checksOf(const api::ScalableApp& app, const load::Load& load);

// For the files of this folder.
void checkDatabase(const api::ScalableApp& app, const load::Load& load, std::vector<Check>& out);
void checkProxies(const api::ScalableApp& app, const load::Load& load, std::vector<Check>& out);
// "95 % of the CPU limit of 200m"
std::string cpuEvidence(const load::Pods& pods);

}  // namespace cli::advice
