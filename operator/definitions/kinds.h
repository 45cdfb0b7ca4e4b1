// Loads the CRDs of the project's kinds from operator/api and the YAML files beside this header.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"

namespace definitions {

// The JSON pointer to the schema of the status in a CRD.
inline constexpr const char* kStatusSchema =
    "/spec/versions/0/schema/openAPIV3Schema/properties/status";

struct Kind {
    std::string name;
    std::string file;      // the file name, both in operator/definitions and in crds/
    base::Json described;  // the schema as operator/api declares it, including all defaults
    base::Json full;       // the complete CRD, which may be too large for `kubectl apply`
    base::Json shipped;    // the CRD as it is published in crds/
};

// Returns all kinds, with ScalableApp first. `tree` is the root directory of the repository.
base::Result<std::vector<Kind>> loadKinds(const std::filesystem::path& tree);

// Returns the content of a file, or an empty string if the file cannot be read.
std::string contentOf(const std::filesystem::path& path);

}  // namespace definitions
