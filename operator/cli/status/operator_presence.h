// Checks whether an operator is running. Without one, an application's status keeps its last value.
#pragma once

#include "base/clock.h"
#include "cli/status/status_view.h"
#include "kube/client.h"

namespace cli {

OperatorPresence findOperator(kube::Client& client, base::WallTime now);

}  // namespace cli
