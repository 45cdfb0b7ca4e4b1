// `kubectl scalableapp import cutover|cancel NAME`: ends the import of a database, and waits for it.
//
// The request is an annotation of the database's StatefulSet, which the operator answers with an
// entry in `status.operations`.
#pragma once

#include <cstdint>
#include <string>

#include "base/json_fwd.h"
#include "cli/common/command.h"

namespace cli {

struct ImportFlags {
    std::string name;
    int64_t timeoutSeconds = 300;
    bool acceptLoss = false;
};

// Empty if the application can take a request of this kind now.
std::string whyNoImportRequest(const base::Json& app, const std::string& kind);

int cutoverCommand(const Globals& globals, const ImportFlags& flags);
int cancelImportCommand(const Globals& globals, const ImportFlags& flags);

}  // namespace cli
