// Builds the Secrets that a second region needs. Database roles are replicated, so both regions
// share their passwords. The operator's key, CAs and Patroni's password are not copied. No error
// contains a password.
#pragma once

#include <string>

#include "base/json.h"
#include "base/result.h"

namespace cli::regions {

// Returns a copy of a binding's Secret, with addresses in the other region's namespace.
base::Result<base::Json> loginForPeer(const base::Json& secret, const std::string& peerNamespace);

// Returns the Secret NAME-regions, given the Secret with the passwords of PostgreSQL's internal
// users.
base::Result<base::Json> sharedPasswords(const base::Json& secret, const std::string& name,
                                         const std::string& peerNamespace);

}  // namespace cli::regions
