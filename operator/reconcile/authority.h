// A certificate authority for one application. Its pods sign their own certificates with it
// (operator/patroni/certificates.py).
//
//   auto authority = reconcile::newAuthority("shop-pg");    // PEM, for a Secret
//
// Thread safety: from any thread.
#pragma once

#include <string>

#include "base/result.h"

namespace reconcile {

struct Authority {
    std::string certificate;
    std::string key;
};

// `commonName` has at most 64 characters.
base::Result<Authority> newAuthority(const std::string& commonName);

}  // namespace reconcile
