// The steps that a password rotation writes into a binding's Secret. The servers watch the mounted
// Secret, and accept its login and those in its key `rotation`. The Secret holds the whole state,
// so an interrupted rotation can resume.
//
//   Adding     `rotation` has the old and the new login
//   Switched   `username`, `password` and the URIs have the new login too
//   (no key)   only the new login is left
#pragma once

#include <string>

#include "base/json.h"
#include "base/result.h"

namespace cli {

inline constexpr const char* kAdding = "Adding";
inline constexpr const char* kSwitched = "Switched";

// Returns the Secret's rotation step, or an empty string if no rotation is in progress.
std::string rotationStep(const base::Json& secret);

// Returns the new password of the rotation in progress, or an empty string if there is none.
std::string nextPassword(const base::Json& secret);

// Whether two regions' copies of a Secret have the same logins, at most one step apart.
bool canRotateTogether(const base::Json& one, const base::Json& other);

// Returns the merge patch that moves the Secret to `step`, or ends the rotation if `step` is empty.
// The patch fails if the Secret has changed. `password` is for kAdding, and appears in no error.
base::Result<base::Json> rotationPatch(const base::Json& secret, const std::string& step,
                                       const std::string& password);

}  // namespace cli
