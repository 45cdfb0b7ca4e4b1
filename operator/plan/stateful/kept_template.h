// Keeps the pod template of running servers and proxies across operator upgrades. A new limit, probe
// or script of the operator must not restart every database in the cluster, or end every WebSocket.
// So a workload gets the current template only when the spec changes its pods, or on
// `kubectl scalableapp restart --tier`.
//
//   Json inputs = plan::templateInputs(queue.image, queue.resources, queue.overrides);
//   inputs["replicas"] = queue.replicas;   // the brokers' list of peers depends on it
//   Json set = plan::statefulSet(app, members, view, {..., .inputs = inputs});
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/pod_fields.h"
#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// On a workload. The plugin sets it to the current time; each new value restarts the pods.
inline constexpr const char* kRestartRequested = "scalableapp.dev/restart-requested";

// Empty values do not count, so a later release can add an input that is empty by default. For a
// field with another default, add the input only when the value differs from that default.
base::Json templateInputs(const std::string& image, const api::Resources& resources,
                          const api::Overrides& overrides);

// Whether the spec chooses the image of that tier. Earlier CRDs stored their default, which does not
// count.
bool namesImage(const base::Json& spec, const std::string& tier);
bool hasDefaultImage(const api::ScalableApp& app, const std::string& tier);

// In the inputs, beside "image". If true, a new image is a change of the operator, and waits too.
inline constexpr const char* kImageIsDefault = "imageIsDefault";

// The value for a data tier. Null while it runs on from an earlier release, which the spec says
// nothing about: then the workload's own mark holds.
base::Json imageIsDefaultInput(const api::ScalableApp& app, const std::string& tier,
                               bool imageIsDefault);

base::Json pairsAsInput(const std::vector<api::NameValue>& pairs);

// Up to 0.4, proxies recorded no inputs, so their tier has to judge such a template.
struct ProxyTemplate {
    bool adoptable = false;      // an earlier operator rendered it from today's inputs
    bool mustBeCurrent = false;  // no earlier template will do
};

// Whether the tier with that condition was ready with the spec as it is now.
bool wasReadyWithThisSpec(const api::ScalableApp& app, const char* condition);

// `set` with the template of `running` instead of its own, unless `inputs` changed or a restart was
// requested. The server has to be the first container of the template.
base::Json withKeptTemplate(base::Json set, const base::Json* running, const base::Json& inputs,
                            std::optional<ProxyTemplate> proxy = std::nullopt);

// The image of the first container as it was given, with its tag also beside a digest.
std::string imageInputOf(const base::Json& set);

// Whether the spec chose the image of that workload.
bool hasNamedImage(const base::Json& set);

// True for a workload whose template is older than the one that the operator would give it.
bool restartPending(const base::Json& set);

// The command that ends a pending restart.
std::string restartAdvice(const api::ScalableApp& app, const std::string& tier);

}  // namespace plan
