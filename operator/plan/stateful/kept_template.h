// Keeps the pod template of running servers and poolers across operator upgrades. A new limit,
// probe or script of the operator must not restart every database in the cluster at once. So a
// workload gets the current template only when its inputs (the spec's values that shape its pods)
// change, or when a restart is requested: by `kubectl scalableapp restart --tier`, or for a safety
// fix (safety_restart.h).
#pragma once

#include <string>
#include <vector>

#include "api/pod_fields.h"
#include "api/scalable_app.h"
#include "base/json.h"
#include "base/version.h"

namespace plan {

// The annotation of a workload that requests a restart. Each new value, a time, restarts the pods.
inline constexpr const char* kRestartRequested = "scalableapp.dev/restart-requested";

// The annotation of the database's pods with the version of the operator that chose their bundle.
inline constexpr const char* kBundleAnnotation = "scalableapp.dev/bundle-of";

// The oldest operator release from which this release can upgrade.
inline constexpr const char* kPreviousRelease = "0.8";

// Returns the inputs that all kept templates share. Empty values do not count, so a later release
// can add an input that is empty by default. For a field with another default, add the input only
// when its value differs from that default.
base::Json templateInputs(const std::string& image, const api::Resources& resources,
                          const api::Overrides& overrides);

// Adds the fields that are declared to restart `pods` (api/traits.h), if they differ from their
// defaults. The caller adds the frozen fields.
void addDeclaredInputs(const api::ScalableApp& app, unsigned pods, base::Json& inputs);

// Whether the spec chooses the image of that tier.
bool namesImage(const base::Json& spec, const std::string& tier);
bool hasDefaultImage(const api::ScalableApp& app, const std::string& tier);

// The key of the input that marks "image" as a default. A new default image comes from the operator
// instead of the spec, so it also waits for a restart.
inline constexpr const char* kImageIsDefault = "imageIsDefault";

// Returns the value of kImageIsDefault for a data tier. It is null for a tier that runs only for an
// earlier release and is no longer in the spec. The workload's own annotation then decides.
base::Json imageIsDefaultInput(const api::ScalableApp& app, const std::string& tier,
                               bool imageIsDefault);

base::Json pairsAsInput(const std::vector<api::NameValue>& pairs);

// Returns `set` with the template of `running` instead of its own, unless `inputs` changed or a
// restart was requested. The server has to be the template's first container. `release` is the
// operator version whose programs the template of `set` runs.
base::Json withKeptTemplate(base::Json set, const base::Json* running, const base::Json& inputs,
                            const std::string& release = base::version());

// Returns `workload` with the latest restart request of `running` on its pod template.
base::Json withRequestedRestart(base::Json workload, const base::Json* running);

// Returns the first container's image as it was given, with its tag even if it also has a digest.
std::string imageInputOf(const base::Json& set);

// Whether the spec chose the image of that workload.
bool hasNamedImage(const base::Json& set);

// True for a workload whose template is older than the one that the operator would give it.
bool restartPending(const base::Json& set);

// Returns the operator version that rendered the workload's template, or "" for 0.7 and earlier.
std::string templateRelease(const base::Json& workload);

// Whether an operator before `release` rendered the workload's template.
bool templatePredates(const base::Json& workload, const std::string& release);

// Whether this operator can manage pods of that version, which is true from the previous release on.
bool isManageableRelease(const std::string& release);

// Whether the workload has no pods and asks for none.
bool isScaledToZero(const base::Json& workload);

// Returns the command that carries out the tier's pending restart.
std::string restartAdvice(const api::ScalableApp& app, const std::string& tier);

}  // namespace plan
