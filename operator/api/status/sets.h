// The status of replicated server groups and their operations. sets.cpp describes each field.
#pragma once

#include "api/status/fields.h"

namespace api {

struct SetStatus {
    std::string name = {};
    std::string tier = {};
    std::string id = {};
    int64_t size = 0;
    int64_t ready = 0;
    int64_t starting = 0;
    int64_t outdated = 0;
    std::string primary = {};
    std::string binding = {};
    void declare(StatusFields& f);
};

SA_WORDS(OperationKind, Switchover, Cutover, CancelImport, MajorUpgrade, Move, Split, Handover,
         Restore, Migration, Preparation, ScaleDown, Release);

// The steps of the operations that the operator carries out itself. The last step of each operation
// is Succeeded or Failed.
SA_WORDS(OperationStep, Requested, Preparing, Switching, Checking, Shrinking, Stopping, Upgrading,
         Succeeded, Failed);

struct OperationStatus {
    std::optional<OperationKind> kind = {};
    std::string set = {};
    std::string step = {};  // an OperationStep, or a step that pods carry out, like "Restoring"
    std::string message = {};
    std::optional<base::WallTime> startedAt = {};
    std::optional<base::WallTime> deadline = {};
    std::map<std::string, std::string> parameters = {};

    bool isAt(OperationStep other) const { return step == word(other); }
    bool running() const { return !isAt(OperationStep::Succeeded) && !isAt(OperationStep::Failed); }
    // Returns an empty string if the operation lacks the parameter.
    std::string parameter(const std::string& name) const;
    OperationStatus at(OperationStep nextStep, std::string nextMessage) const;
    void declare(StatusFields& f);
};

}  // namespace api
