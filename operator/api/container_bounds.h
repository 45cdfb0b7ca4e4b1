// Variants of the readers for containers inside a list. The API server multiplies the cost of a CEL
// rule by the bounds of all lists around it, so with the web tier's bounds the rules for the
// containers of 16 workers would exceed its budget.
#pragma once

#include <cstddef>
#include <vector>

#include "api/containers.h"

namespace api {

struct ContainerBounds {
    size_t containers = 8;   // for init containers, and again for sidecars
    size_t variables = 128;  // in the `env` of each container
};

void readFurtherContainers(Fields& pod, PodParts& out, ContainerBounds bounds);
void readBoundedEnv(Fields& from, std::vector<EnvVar>& out, size_t most);

}  // namespace api
