// Detects logins that fail because the operator's key has changed. `status.keyId` records the key
// that an application's Secrets were generated with.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "reconcile/apply.h"

namespace reconcile {

inline constexpr const char* kLoginRefused = "LoginRefused";
inline constexpr const char* kOperatorKeyChanged = "OperatorKeyChanged";

// Sets `status.keyId`. Returns true if the Secrets of `app` come from a different key. `keyId` is
// empty if the current key could not be read.
bool recordKey(base::Json& status, const base::Json& app, const std::string& keyId,
               bool generatesSecrets);

bool hasRefusedLogin(const base::Json& status);

// Replaces each LoginRefused in `status` with OperatorKeyChanged, and returns that problem.
Problem blameOtherKey(base::Json& status);

}  // namespace reconcile
