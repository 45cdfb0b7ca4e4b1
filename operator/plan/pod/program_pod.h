// The pod templates of workers, jobs and migrations, which run the application's own programs.
// These pods can be scheduled wherever the web pods can, and get the same server addresses and
// logins (bindings.h). If a template cannot be built, the error names the spec field.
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
    base::Json further;  // extra fields of the pod's spec
    api::Overrides overrides = {};
    bool direct = false;  // bypass any pooler
    bool awaitsServers = false;
    bool withoutBindings = false;  // omit the servers' logins, `spec.env` and `spec.envFrom`
};
base::Result<base::Json> programPod(const api::ScalableApp& app, ProgramPod pod);

struct Task {
    std::string tier;
    std::string role = {};             // the value of the role label; may be empty
    std::vector<std::string> command;  // empty: the image's entrypoint
    std::vector<std::string> args = {};
    int64_t timeoutSeconds = 0;  // 0: no deadline
    api::TaskSettings settings = {};
    // Whether the kubelet copies the end of the log into the pod's status if the program fails.
    bool keepEndOfLog = false;
    bool direct = false;  // bypass any pooler
};
// Returns the template of a pod that runs to completion, with the image, environment, volumes and
// resources of the web tier. The deadline is set on the pod, because a Job's deadline would delete
// the pod and its log.
base::Result<base::Json> taskPod(const api::ScalableApp& app, const Task& task);

}  // namespace plan
