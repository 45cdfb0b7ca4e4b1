// Tells a login that is refused because the operator has another key from one with any other cause.
// `status.keyId` records the key that an application's Secrets were generated with.
//
//   if (reconcile::recordKey(status, before, keyId, generatesSecrets) && loginWasRefused) {
//       problems.push_back(reconcile::blameOtherKey(status));
//   }
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "reconcile/apply.h"

namespace reconcile {

inline constexpr const char* kLoginRefused = "LoginRefused";
inline constexpr const char* kOperatorKeyChanged = "OperatorKeyChanged";

// True: `app` has recorded another key. `keyId` is empty if the key could not be read.
bool recordKey(base::Json& status, const base::Json& app, const std::string& keyId,
               bool generatesSecrets);

bool hasRefusedLogin(const base::Json& status);

// Replaces each LoginRefused in `status`.
Problem blameOtherKey(base::Json& status);

}  // namespace reconcile
