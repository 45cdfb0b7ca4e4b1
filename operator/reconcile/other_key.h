// The operator derives all passwords from one secret key. If that key changes, its logins to an
// application's servers fail, and these functions report the key as the cause. `status.keyId`
// identifies the key from which the application's Secrets were made.
#pragma once

#include <string>

#include "api/status/app.h"
#include "reconcile/apply.h"

namespace reconcile {

inline constexpr const char* kLoginRefused = "LoginRefused";
inline constexpr const char* kOperatorKeyChanged = "OperatorKeyChanged";

// Sets `status.keyId`. Returns true if the Secrets' passwords were derived from a key (`recorded`)
// other than the operator's current key (`keyId`). `keyId` is empty if that key could not be read.
bool recordKey(api::AppStatus& status, const std::string& recorded, const std::string& keyId,
               bool generatesSecrets);

bool hasRefusedLogin(const api::AppStatus& status);

// Replaces each LoginRefused reason in `status` with OperatorKeyChanged, and returns the
// OperatorKeyChanged problem.
Problem blameOtherKey(api::AppStatus& status);

}  // namespace reconcile
