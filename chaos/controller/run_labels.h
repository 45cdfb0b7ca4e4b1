// Builds the labels of a ChaosRun. One names the experiment or schedule that created the run. The
// other names the application, and is removed when the run ends.
#pragma once

#include <algorithm>
#include <string>

#include "api/labels.h"
#include "base/json.h"

namespace chaos {

inline base::Json runLabels(const char* maker, const std::string& name, const std::string& app) {
    base::Json labels{{maker, name}};
    auto plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
    // An invalid application name would be an invalid label too. Omit the label, so that the run
    // can be created and report that the application was not found.
    bool possible =
        !app.empty() && plain(app.front()) && plain(app.back()) &&
        std::ranges::all_of(app, [&](char c) { return plain(c) || c == '-' || c == '.'; });
    if (possible) {
        labels[api::kChaosLabel] = app;
    }
    return labels;
}

}  // namespace chaos
