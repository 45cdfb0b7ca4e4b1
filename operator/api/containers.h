// The further parts of a pod that runs the application's programs: `envFrom`, volumes, init containers,
// sidecars and ports. Read the volumes before the containers, which refer to them.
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
    std::string image;  // empty: the application's image, environment and volumes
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

// The API server multiplies the cost of a CEL rule by the bounds of all lists around it. With these
// defaults, the rules for the containers of 16 workers would exceed its budget.
struct ContainerBounds {
    size_t containers = 8;              // for init containers, and again for sidecars
    size_t variables = kMostVariables;  // in the `env` of each container
};

void readEnvFrom(Fields& container, std::vector<EnvSource>& out);
void readFurtherContainers(Fields& pod, PodParts& out, ContainerBounds bounds = {});
void readPorts(Fields& web, std::vector<Port>& out);

}  // namespace api
