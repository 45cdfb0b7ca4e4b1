// The settings of the last releases, from which `release rollback` restores one. Values of variables do
// not belong in the status, so the record is an annotation of the object in stored.h.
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

// The keys of a record that are not settings. A change of them starts no release.
namespace release_fact {
inline constexpr const char* kTiers = "tiers";  // the data tiers in the spec
// Present if the region ran no workers or no jobs, so that the record lacks their settings.
inline constexpr const char* kStandby = "standby";
// Present once the database has the release's migration.
inline constexpr const char* kMigrated = "migrated";
// Present if the release is a rollback that needed no migration Job.
inline constexpr const char* kReturned = "returned";
}  // namespace release_fact

// Returns the recorded fields (api/traits.h) by path, in the form of the spec: {"web.image": "shop:2",
// "workers.mail.args": ["-v"]}. Fields that are not set are missing, and each worker and job has a
// "name". Their "replicas", "scaling" and "imagePullSecrets" serve only to create them again, and are
// not part of a release.
base::Json releaseSettings(const api::ScalableApp& app);

// Returns the effect of the field behind a path of `releaseSettings`.
api::Effect effectOfSetting(const std::string& path);

// Returns false for a short record: a stored release that has only images, commands, arguments and
// environment, and no jobs. Version 0.3 wrote this form, and it stays until ten releases have followed.
bool hasAllSettings(const base::Json& settings);

// Returns the paths that differ, among those that are part of a release and that both records cover.
std::vector<std::string> differingSettings(const base::Json& before, const base::Json& after);

// Returns those paths for display, with each variable by name ("web.env.DEBUG") and without values.
std::vector<std::string> changedSettings(const base::Json& before, const base::Json& after);

// Returns the releases in the object of stored.h, the oldest first.
std::vector<RecordedRelease> recordedReleases(const base::Json& store);

// Returns the annotation's value, without the oldest releases beyond ten or beyond the size limit.
// Returns an empty string if not even the last release fits.
std::string releasesText(std::vector<RecordedRelease> releases);

}  // namespace plan
