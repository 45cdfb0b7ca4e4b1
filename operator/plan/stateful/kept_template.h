// Keeps the pod template of running servers across operator upgrades. A new limit, probe or script
// of the operator must not restart every database in the cluster, so a StatefulSet gets the current
// template only when the spec changes its pods, or on `kubectl scalableapp restart --tier`.
//
//   Json inputs = plan::templateInputs(queue.image, queue.resources, queue.overrides);
//   inputs["replicas"] = queue.replicas;   // the brokers' list of peers depends on it
//   Json set = plan::statefulSet(app, members, view, {..., .inputs = inputs});
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/pod_fields.h"
#include "base/json.h"

namespace plan {

// On a StatefulSet. The plugin sets it to the current time; each new value restarts the members.
inline constexpr const char* kRestartRequested = "scalableapp.dev/restart-requested";

// Empty values do not count, so a later release can add an input that is empty by default. For a
// field with another default, add the input only when the value differs from that default.
base::Json templateInputs(const std::string& image, const api::Resources& resources,
                          const api::Overrides& overrides);

// `set` with the template of `running` instead of its own, unless `inputs` changed or a restart was
// requested. The server has to be the first container of the template.
base::Json withKeptTemplate(base::Json set, const base::Json* running, const base::Json& inputs);

// True for a StatefulSet whose template is older than the one that the operator would give it.
bool restartPending(const base::Json& set);

}  // namespace plan
