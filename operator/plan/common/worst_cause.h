// Chooses which problem a tier reports when several of its parts, such as zones, have one.
#pragma once

#include <optional>
#include <utility>

#include "plan/root_cause.h"

namespace plan {

// Replaces `worst` if `other` is worse. A problem that needs a user's help is the worst, and a pod
// that is just starting is the mildest.
inline void keepWorse(std::optional<Cause>& worst, const std::optional<Cause>& other) {
    const auto rank = [](const Cause& cause) {
        return std::pair(cause.needsHelp, !cause.starting);
    };
    if (other && (!worst || rank(*other) > rank(*worst))) {
        worst = other;
    }
}

}  // namespace plan
