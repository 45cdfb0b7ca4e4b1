// Recognizes the labels and annotations with which deployment tools such as Helm track objects.
#pragma once

#include <optional>
#include <string>

#include "base/json.h"

namespace cli::adopt {

struct Tool {
    std::string name;
    std::string keep;  // the KEY=VALUE annotation that stops the tool from pruning an object
};

// Whether a label or annotation name is a deployment tool's own, such as
// "meta.helm.sh/release-name".
bool isOfTool(const std::string& name);

std::optional<Tool> toolOf(const base::Json& object);

}  // namespace cli::adopt
