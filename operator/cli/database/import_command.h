// `kubectl scalableapp import cutover|cancel NAME`: ends the import of a database. The command
// annotates the database's StatefulSet, and waits for the operator's entry in `status.operations`.
#pragma once

#include <cstdint>
#include <string>

#include "api/status/sets.h"
#include "base/json_fwd.h"
#include "cli/common/command.h"

namespace cli {

struct ImportFlags {
    std::string name;
    int64_t timeoutSeconds = 300;
    bool acceptLoss = false;
};

// Returns why the application cannot accept a request of this kind now. Empty if it can.
std::string whyNoImportRequest(const base::Json& app, api::OperationKind kind);

int cutoverCommand(const Globals& globals, const ImportFlags& flags);
int cancelImportCommand(const Globals& globals, const ImportFlags& flags);

}  // namespace cli
