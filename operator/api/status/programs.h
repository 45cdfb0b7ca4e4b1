// The status of jobs, and of an application that copies another. programs.cpp describes each field.
#pragma once

#include "api/status/fields.h"

namespace api {

SA_WORDS(CopyStep, WaitingForServers, WaitingForIsolation, WaitingForData, Masking, MaskFailed,
         Releasing, Released, Expired, VolumesExist);
SA_WORDS(Isolation, Checking, Enforced, NotEnforced, Opened, Unknown, Off);

struct CopyStatus {
    std::optional<CopyStep> step = {};
    bool masked = false;
    std::optional<Isolation> isolation = {};
    std::string job = {};
    std::string expiresAt = {};  // `spec.copy.expiresAt` as written, with its time zone
    void declare(StatusFields& f);
};

struct JobsStatus {
    int64_t scheduled = 0;
    int64_t failing = 0;
    int64_t finishing = 0;
    void declare(StatusFields& f);
};

}  // namespace api
