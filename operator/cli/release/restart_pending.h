// `kubectl scalableapp restart --pending`: restarts the tiers that an operator upgrade has left with
// an older pod template, one tier and one application at a time. It keeps no record: what is pending
// is read from the workloads, so it can be interrupted and run again.
#pragma once

#include "cli/release/restart_command.h"

namespace cli {

// Returns the exit code: 1 if an application was skipped or did not become Ready.
int restartPendingCommand(const Globals& globals, const RestartFlags& flags);

}  // namespace cli
