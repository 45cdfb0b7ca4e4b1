// `kubectl scalableapp zone drain|undrain NAME ZONE`. Draining sets the zone's weight to 0 and
// saves the old weight in an annotation, from which `undrain` restores it. The patches carry the
// resourceVersion, so a concurrent change causes a conflict and a retry instead of being lost.
#pragma once

#include <optional>
#include <string>

#include "base/json_fwd.h"
#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

struct ZoneFlags {
    std::string name;
    std::string zone;
};

// Returns the merge patch that drains a zone. Fails for an unknown zone or the last active zone.
base::Result<base::Json> drainPatch(const base::Json& app, const std::string& zone);
// Returns the merge patch that restores a zone's weight. Fails for an unknown zone.
base::Result<base::Json> undrainPatch(const base::Json& app, const std::string& zone);

int drainCommand(const Globals& globals, const ZoneFlags& flags);
int undrainCommand(const Globals& globals, const ZoneFlags& flags);

}  // namespace cli
