// Reads a pod's readiness, its main container and the state of its containers. Containers are found by
// name, because the kubelet sorts their statuses by name, and a service mesh may inject its proxy as
// the first container.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "base/json_fwd.h"

namespace api {

// Whether the Ready condition is True and the pod is not being deleted.
bool isReadyPod(const base::Json& pod);

std::optional<base::WallTime> readinessChangedAt(const base::Json& pod);

// Returns the container that runs the tier's program, such as `web` or `postgres`. In a pod that the
// operator did not plan, this is the first container. Returns an empty object if there is none.
const base::Json& mainContainer(const base::Json& pod);
size_t mainContainerIndex(const base::Json& pod);

struct ContainerExit {
    int64_t code = 0;
    std::string reason;
    std::string message;
    std::optional<base::WallTime> startedAt;
    std::optional<base::WallTime> finishedAt;
};

// The defaults describe a container that the kubelet has not reported yet.
struct ContainerStatus {
    std::string name;
    bool ready = false;
    bool running = false;
    std::optional<base::WallTime> runningSince;
    std::string waitingReason;
    std::optional<ContainerExit> exit;      // `state.terminated`
    std::optional<ContainerExit> lastExit;  // `lastState.terminated`
    int64_t restarts = 0;
    std::string containerId;
    std::string imageId;
};

// Returns the status of a container or an init container.
ContainerStatus containerStatus(const base::Json& pod, std::string_view name);
ContainerStatus mainContainerStatus(const base::Json& pod);

// Returns the container's raw entry in the pod's status, or null if there is none.
const base::Json* containerStatusEntry(const base::Json& pod, std::string_view name);
const base::Json* mainContainerStatusEntry(const base::Json& pod);

}  // namespace api
