// Parses a pod's injectors, the ephemeral containers that pause its processes in a Freeze fault.
// Their arguments hold all that the controller needs to resume the processes later.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json_fwd.h"

namespace chaos::topology {

struct ProcessUser {
    std::optional<int64_t> uid = {};  // if empty, the pod's `runAsUser` or the image's applies
    std::optional<int64_t> gid = {};
};

struct Injector {
    std::string name;
    bool thaws = false;
    std::string run;
    std::string runUid;
    std::string containerId;  // the ID of the container to freeze, when the injector was added
    base::WallTime until;
    ProcessUser user;
    bool running = false;
    std::optional<int64_t> exitCode;
    base::WallTime finishedAt;
    std::string problem;  // why the kubelet cannot start the injector
    std::string log;      // the injector's log; fetched only while a run waits for the freeze
};

struct Injection {
    std::string container;    // the name of the pod's first container, which is the one to freeze
    std::string containerId;  // without the runtime's prefix; empty if it is not running
    ProcessUser user;
    bool hostPid = false;
    size_t ephemeralContainers = 0;   // the total, including those of `kubectl debug`
    std::vector<Injector> injectors;  // oldest first
};

Injection parseInjection(const base::Json& pod);

}  // namespace chaos::topology
