// Reads a pod: whether it is ready, which container is the tier's own, and how a container is doing.
//
//   const auto worker = api::mainContainerStatus(pod);
//   if (api::isReadyPod(pod) && worker.lastExit) { ... }
//
// Containers are found by name. The kubelet sorts their statuses by name, and a service mesh may
// inject its proxy as the first container. Thread safety: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "base/json_fwd.h"

namespace api {

// The Ready condition is True, and the pod is not terminating.
bool isReadyPod(const base::Json& pod);

// When the pod last became ready or unready.
std::optional<base::WallTime> readinessChangedAt(const base::Json& pod);

// The container that runs the tier's program, such as `web` or `postgres`. In a pod that the
// operator did not plan, it is the first one. An empty object if the pod has no containers.
const base::Json& mainContainer(const base::Json& pod);
size_t mainContainerIndex(const base::Json& pod);

struct ContainerExit {
    int64_t code = 0;
    std::string reason;
    std::string message;  // the termination message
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

// Finds init containers too.
ContainerStatus containerStatus(const base::Json& pod, std::string_view name);
ContainerStatus mainContainerStatus(const base::Json& pod);

// The entry in the pod's status, for callers that pass it on. Null if there is none.
const base::Json* containerStatusEntry(const base::Json& pod, std::string_view name);
const base::Json* mainContainerStatusEntry(const base::Json& pod);

}  // namespace api
