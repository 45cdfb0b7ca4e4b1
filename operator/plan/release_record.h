// The settings of the last releases, from which `release rollback` restores one.
//
//   auto record = plan::recordedReleases(webDeployments);
//   plan::changedSettings(record.front().settings, plan::releaseSettings(app));   // "web.env.DEBUG"
//
// Values of variables do not belong in the status, so the record is an annotation of the web
// Deployments, whose pod template shows such values anyway. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

inline constexpr const char* kReleasesAnnotation = "scalableapp.dev/releases";

struct RecordedRelease {
    int64_t number = 0;
    base::Json settings;
};

// Images, commands, arguments and environment, by their path and in the form of the spec:
// {"web.image": "shop:2", "workers.mail.args": ["-v"]}. Fields that are not set are missing, and each
// worker has "workers.NAME.name".
base::Json releaseSettings(const api::ScalableApp& app);

// The paths that differ, with the name of each variable in place of `env`. Never values.
std::vector<std::string> changedSettings(const base::Json& before, const base::Json& after);

// The newest record among these Deployments, the oldest release first.
std::vector<RecordedRelease> recordedReleases(const std::vector<const base::Json*>& deployments);

// The annotation's value. It leaves out the oldest releases beyond ten, or beyond its size limit;
// empty: not even the last one fits.
std::string releasesText(std::vector<RecordedRelease> releases);

}  // namespace plan
