// Recognizes pod updates that need no reconcile. Patroni writes its state into its pod's `status`
// annotation once a second. The operator polls Patroni directly, so it can ignore these updates.
#pragma once

#include "kube/object.h"

namespace reconcile {

bool onlyHeartbeat(const kube::Object& before, const kube::Object& after);

}  // namespace reconcile
