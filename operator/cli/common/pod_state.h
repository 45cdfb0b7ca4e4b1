// Summarizes a pod's state in one word, such as "ImagePullBackOff" or "Running": why a container is
// waiting or has ended, or otherwise the pod's phase.
#pragma once

#include <string>

#include "base/json_fwd.h"

namespace cli {

std::string podState(const base::Json& pod);
// Returns the label's value, or an empty string if the object has no such label.
std::string labelOf(const base::Json& object, const char* label);

}  // namespace cli
