// Finds another name for the same image, such as docker.io/library/shop:1 for shop:1, or
// reg.example/shop:1@sha256:0a1b... for reg.example/shop:1.
//
// When a container's image name changes, the kubelet restarts the container in the same pod.
// ContainerKill uses an equivalent name to cause a restart that changes nothing else.
#pragma once

#include <optional>
#include <string>

namespace chaos::faults {

// Returns an equivalent image name, or nullopt if no name is certain to mean the same image.
// `imageId` comes from the pod's status, and is the pulled reference or a bare digest.
std::optional<std::string> respelled(const std::string& image, const std::string& imageId);

}  // namespace chaos::faults
