// Chooses among the causes of a tier's parts, such as its zones or its workers.
#pragma once

#include <optional>
#include <utility>

#include "plan/root_cause.h"

namespace plan {

// Replaces `worst` if `other` is worse. A cause that needs help ranks first, and the normal start
// of a pod last.
inline void keepWorse(std::optional<Cause>& worst, const std::optional<Cause>& other) {
    const auto rank = [](const Cause& cause) {
        return std::pair(cause.needsHelp, !cause.starting);
    };
    if (other && (!worst || rank(*other) > rank(*worst))) {
        worst = other;
    }
}

}  // namespace plan
