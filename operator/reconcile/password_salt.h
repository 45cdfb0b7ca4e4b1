// The random salt of an application's passwords, which are otherwise derived only from names and
// the operator's key (passwords.h). Without a salt, a team that reuses the name of a deleted
// namespace would get the passwords that the former team knows.
//
// The salt is stored in the ConfigMap APP-password-salt. Like the Secrets and PVCs, the ConfigMap
// has no owner, so it outlives the application. The salt is useless without the operator's key.
#pragma once

#include "kube/client.h"
#include "reconcile/passwords.h"

namespace reconcile {

// Returns a loader that reads the salt, and creates it for a new application. An application with
// Secrets or servers but no salt dates from the operator's first release, and stays unsalted.
Passwords::LoadSalt saltInConfigMap(kube::Client& client);

}  // namespace reconcile
