// Creates a certificate authority for one application. Its pods sign their own certificates with it
// (operator/patroni/certificates.py).
#pragma once

#include <string>

#include "base/result.h"

namespace reconcile {

struct Authority {
    std::string certificate;
    std::string key;
};

// Returns a self-signed certificate and its key in PEM format. `commonName` has at most 64
// characters.
base::Result<Authority> newAuthority(const std::string& commonName);

}  // namespace reconcile
