// `kubectl scalableapp maintenance on|off`: sets `spec.maintenance.enabled`, and waits for its effect.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct MaintenanceFlags {
    std::string name;
    std::string pageFile;
    int timeoutSeconds = 600;
};

int maintenanceOnCommand(const Globals& globals, const MaintenanceFlags& flags);
int maintenanceOffCommand(const Globals& globals, const MaintenanceFlags& flags);

}  // namespace cli
