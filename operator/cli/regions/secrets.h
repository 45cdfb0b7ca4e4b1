// The Secrets that a second region needs. Roles are replicated with the data, so it cannot have
// passwords of its own. It gets neither the operator's key, nor a CA, nor Patroni's password.
//
// Thread safety: pure functions. No error contains a password.
#pragma once

#include <string>

#include "base/json.h"
#include "base/result.h"

namespace cli::regions {

// A binding's Secret, with the addresses of the other region's namespace.
base::Result<base::Json> loginForPeer(const base::Json& secret, const std::string& peerNamespace);

// NAME-regions, from the Secret with the passwords of PostgreSQL's own users.
base::Result<base::Json> sharedPasswords(const base::Json& secret, const std::string& name,
                                         const std::string& peerNamespace);

}  // namespace cli::regions
