// The measured values that the web page of `kubectl scalableapp open` shows for a tier or a pod.
#pragma once

#include <string>

#include "api/status/app.h"
#include "base/json.h"
#include "cli/load/load.h"

namespace cli::page {

// Both functions return a list of {value, label, bad}, without the figures that were not measured.
base::Json tierFigures(const base::Json& app, const api::AppStatus& status, const load::Load& load,
                       const std::string& tier, const load::Pods& pods);
base::Json podFigures(const api::AppStatus& status, const load::PodLoad& pod);

}  // namespace cli::page
