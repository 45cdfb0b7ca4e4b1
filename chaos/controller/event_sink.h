// The callback through which reconcilers emit Kubernetes events.
#pragma once

#include <functional>

#include "runtime/events.h"

namespace chaos {

using EventSink = std::function<void(runtime::Event)>;

}  // namespace chaos
