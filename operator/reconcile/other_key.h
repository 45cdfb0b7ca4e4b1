// Detects logins that fail because the operator's key has changed. `status.keyId` records the key
// that an application's Secrets were generated with.
#pragma once

#include <string>

#include "api/status/app.h"
#include "reconcile/apply.h"

namespace reconcile {

inline constexpr const char* kLoginRefused = "LoginRefused";
inline constexpr const char* kOperatorKeyChanged = "OperatorKeyChanged";

// Sets `status.keyId`. Returns true if the `recorded` key of the Secrets is a different one. `keyId`
// is empty if the current key could not be read.
bool recordKey(api::AppStatus& status, const std::string& recorded, const std::string& keyId,
               bool generatesSecrets);

bool hasRefusedLogin(const api::AppStatus& status);

// Replaces each LoginRefused in `status` with OperatorKeyChanged, and returns that problem.
Problem blameOtherKey(api::AppStatus& status);

}  // namespace reconcile
