// What a rotation writes into a binding's Secret. The servers follow the mounted Secret, and accept
// its own login and those in its key `rotation`:
//
//   Adding     `rotation` has the old and the new login
//   Switched   `username`, `password` and the URIs have the new one too
//   (no key)   only the new one is left
//
// The Secret is the whole state, so an interrupted rotation resumes. Thread safety: pure functions.
#pragma once

#include <string>

#include "base/json.h"
#include "base/result.h"

namespace cli {

inline constexpr const char* kAdding = "Adding";
inline constexpr const char* kSwitched = "Switched";

// Empty: no rotation is in progress.
std::string rotationStep(const base::Json& secret);

// The password that the rotation in progress introduces. Empty: there is none.
std::string nextPassword(const base::Json& secret);

// Whether two regions' copies of a Secret have the same logins, at most one step apart.
bool canRotateTogether(const base::Json& one, const base::Json& other);

// The merge patch to `step`, or to the end if it is empty. It fails if the Secret has changed since it
// was read. `password` is the new one, for kAdding. No error contains a password.
base::Result<base::Json> rotationPatch(const base::Json& secret, const std::string& step,
                                       const std::string& password);

}  // namespace cli
