// Pods that run the application's own programs beside the web tier: workers, jobs, migrations.
// They are made to fit where the web pods fit, with the same bindings.
//
//   auto pod = plan::programPod(app, {.labels = labels, .container = container, .parts = parts});
//   auto task = plan::taskPod(app, {.tier = "jobs", .command = {"bin/report"}});   // runs to its end
//   if (!pod) { ... pod.error().message names the field and what is wrong with it }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"

namespace plan {

struct ProgramPod {
    base::Json labels;
    base::Json container;
    const api::PodParts& parts;
    base::Json further;  // of the pod's spec
    api::Overrides overrides = {};
    bool direct = false;  // connects past any pooler
    bool awaitsServers = false;
    bool withoutBindings = false;  // and without the variables that all programs share
};
base::Result<base::Json> programPod(const api::ScalableApp& app, ProgramPod pod);

struct Task {
    std::string tier;
    std::string role = {};             // a label; may be empty
    std::vector<std::string> command;  // empty: the image's entrypoint
    std::vector<std::string> args = {};
    int64_t timeoutSeconds = 0;  // 0: no deadline
    api::TaskSettings settings = {};
    // If the program fails, the kubelet puts the end of its log into the pod's status.
    bool keepEndOfLog = false;
    bool direct = false;  // connects past any pooler
};
// With the image, environment, volumes and resources of the web tier. The time is the pod's own, not
// that of a Job, which would take its log away with it.
base::Result<base::Json> taskPod(const api::ScalableApp& app, const Task& task);

}  // namespace plan
