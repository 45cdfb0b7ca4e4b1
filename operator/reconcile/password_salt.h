// The random salt of an application's passwords. Without a salt, a team that reuses a deleted
// namespace would get the passwords that the former team knows.
//
// The salt is stored in the ConfigMap APP-password-salt. Like the Secrets and PVCs, the ConfigMap
// has no owner, so it outlives the application. The salt is useless without the operator's key.
#pragma once

#include "kube/client.h"
#include "reconcile/passwords.h"

namespace reconcile {

// Returns a loader that reads the salt, and creates it for a new application. An application that
// has Secrets or servers but no such ConfigMap dates from the first release, and stays unsalted.
Passwords::LoadSalt saltInConfigMap(kube::Client& client);

}  // namespace reconcile
