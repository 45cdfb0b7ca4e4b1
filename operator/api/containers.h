// The optional parts of the application's pods: `envFrom`, volumes, init containers, sidecars and
// ports. Callers must parse the volumes before the containers, which refer to them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/fields.h"
#include "api/pod_fields.h"
#include "api/volumes.h"

namespace api {

// A Secret or a ConfigMap whose keys all become variables. Exactly one of the two is set.
struct EnvSource {
    std::string secret;
    std::string configMap;
    std::string prefix;
    bool operator==(const EnvSource&) const = default;
};

struct Container {
    std::string name;
    std::string image;  // if empty, the container gets the application's image, env and volumes
    std::vector<std::string> command;
    std::vector<std::string> args;
    std::vector<EnvVar> env;
    std::vector<EnvSource> envFrom;
    std::vector<VolumeMount> volumeMounts;
    Resources resources;
    std::optional<int64_t> runAsUser;  // empty: the image's user
    bool operator==(const Container&) const = default;
};

struct PodParts {
    std::vector<EnvSource> envFrom;
    std::vector<Volume> volumes;
    std::vector<Container> initContainers;
    std::vector<Container> sidecars;
    bool operator==(const PodParts&) const = default;
};

struct Port {
    std::string name;
    int64_t port = 0;
    bool operator==(const Port&) const = default;
};

// The size limits of a pod's container lists. Workers need lower limits than these defaults. The
// API server multiplies a CEL rule's cost by the limits of all enclosing lists, and a list of 16
// workers would exceed the server's cost limit.
struct ContainerBounds {
    size_t containers = 8;              // the most init containers, and also the most sidecars
    size_t variables = kMostVariables;  // the most `env` entries of a container
};

void readEnvFrom(Fields& container, std::vector<EnvSource>& out);
void readFurtherContainers(Fields& pod, PodParts& out, ContainerBounds bounds = {});
void readPorts(Fields& web, std::vector<Port>& out);

}  // namespace api
