// Detects whether the application's status reports the fault, by naming a pod that the fault hit.
//
// Healthy conditions name pods too, such as the primary. So a condition counts only if it is new,
// or its status or reason has changed since before the fault.
#pragma once

#include "api/condition.h"
#include "chaos/model/status.h"

namespace chaos::run {

void rememberConditions(Status& status, const api::Conditions& ofApp);
// Sets `status.reportedAt` the first time that a new or changed condition names a target.
void watchConditions(Status& status, const api::Conditions& ofApp, base::WallTime now);

}  // namespace chaos::run
