// The ephemeral containers of Freeze in a pod. Their arguments are the only record that the sweep
// needs. Thread safety: pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json_fwd.h"

namespace chaos::topology {

struct ProcessUser {
    std::optional<int64_t> uid = {};  // empty: the pod's, or else the image's
    std::optional<int64_t> gid = {};
};

struct Injector {
    std::string name;
    bool thaws = false;
    std::string run;
    std::string runUid;
    std::string containerId;  // of the target, when the injector was added
    base::WallTime until;
    ProcessUser user;
    bool running = false;
    std::optional<int64_t> exitCode;
    base::WallTime finishedAt;
    std::string problem;  // why the kubelet cannot start it
    std::string log;      // read only while a run waits for the freeze
};

struct Injection {
    std::string container;    // the first one, which is the target
    std::string containerId;  // without the runtime's prefix; empty: it does not run
    ProcessUser user;
    bool hostPid = false;
    size_t ephemeralContainers = 0;   // including those of `kubectl debug`
    std::vector<Injector> injectors;  // oldest first
};

Injection parseInjection(const base::Json& pod);

}  // namespace chaos::topology
