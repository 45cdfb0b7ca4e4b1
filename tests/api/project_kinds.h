// The definitions of this tree, before and after slimming.
//
//   const base::Json& crd = test::projectKinds().front().full;
//
// Thread safety: any thread.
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
