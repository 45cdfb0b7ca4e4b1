// Names the furthest stage of growth that a spec describes, such as "SingleServer" or "Queue".
// examples/stages has an example of each stage.
#pragma once

#include <string>

#include "api/scalable_app.h"

namespace plan {

std::string stageOf(const api::ScalableApp& app);

}  // namespace plan
