// The definitions of the project's kinds, from operator/api and the YAML files beside this header.
//
//   auto kinds = definitions::loadKinds(tree);
//
// Thread safety: any thread. Blocking: reads files.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"

namespace definitions {

struct Kind {
    std::string name;
    std::string file;      // in operator/definitions and in crds
    base::Json described;  // the schema from operator/api, with every default
    base::Json full;       // the CRD with every description and keyword
    base::Json shipped;    // the CRD as in crds
};

// ScalableApp is the first. `tree` is the repository.
base::Result<std::vector<Kind>> loadKinds(const std::filesystem::path& tree);

// Empty if the file cannot be read.
std::string contentOf(const std::filesystem::path& path);

}  // namespace definitions
