// `kubectl scalableapp copy SOURCE --name NAME`: prints or creates a small copy of an application.
#pragma once

#include "cli/common/command.h"
#include "cli/copy/flags.h"

namespace cli::copying {

int copyCommand(const Globals& globals, const Flags& flags);

}  // namespace cli::copying
