// Loads the project's CRDs, each in its full form and in the slimmed form that is shipped.
#pragma once

#include <stdexcept>

#include "definitions/kinds.h"

namespace test {

inline const std::vector<definitions::Kind>& projectKinds() {
    static const auto kKinds = definitions::loadKinds(std::filesystem::path(CRDS).parent_path());
    if (!kKinds) {
        throw std::runtime_error(kKinds.error().message);
    }
    return *kKinds;
}

}  // namespace test
