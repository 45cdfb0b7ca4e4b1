// Parses the injectors of a pod, which are the ephemeral containers of Freeze faults. Their
// arguments are the only record that the sweep needs to thaw the pod.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json_fwd.h"

namespace chaos::topology {

struct ProcessUser {
    std::optional<int64_t> uid = {};  // empty for the pod's user, or failing that the image's
    std::optional<int64_t> gid = {};
};

struct Injector {
    std::string name;
    bool thaws = false;
    std::string run;
    std::string runUid;
    std::string containerId;  // the target container's ID when the injector was added
    base::WallTime until;
    ProcessUser user;
    bool running = false;
    std::optional<int64_t> exitCode;
    base::WallTime finishedAt;
    std::string problem;  // why the kubelet cannot start the injector
    std::string log;      // read only while a run waits for the freeze
};

struct Injection {
    std::string container;    // the name of the first container, which is the target
    std::string containerId;  // without the runtime's prefix; empty if it is not running
    ProcessUser user;
    bool hostPid = false;
    size_t ephemeralContainers = 0;   // the total, including those of `kubectl debug`
    std::vector<Injector> injectors;  // oldest first
};

Injection parseInjection(const base::Json& pod);

}  // namespace chaos::topology
