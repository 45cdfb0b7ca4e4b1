// Whether a run, an experiment or a schedule has the pause annotation.
#pragma once

#include "base/json.h"

namespace chaos {

inline bool isPaused(const base::Json& object) {
    const auto* annotations = base::at(object, "/metadata/annotations");
    return annotations != nullptr &&
           base::stringAt(*annotations, "/scalableapp.dev~1pause") == "true";
}

}  // namespace chaos
