// The figures that the page shows for a row or a pod.
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "base/json.h"
#include "cli/load/load.h"

namespace cli::page {

// Both return a list of {value, label, bad}, without what was not measured.
base::Json tierFigures(const base::Json& app, const load::Load& load, const std::string& tier,
                       const load::Pods& pods);
base::Json podFigures(const base::Json& app, const load::PodLoad& pod);

}  // namespace cli::page
