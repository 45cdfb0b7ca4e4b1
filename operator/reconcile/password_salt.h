// The random part of an application's passwords. Without it, a team that gets the name of a deleted
// namespace would get the passwords that the former team knows.
//
//   Passwords passwords(keyInSecret(client, home), saltInConfigMap(client));
//
// The salt is in the ConfigMap APP-password-salt. Like the Secrets and PVCs it has no owner, so it
// outlives the application and goes with the namespace. It is useless without the operator's key.
#pragma once

#include "kube/client.h"
#include "reconcile/passwords.h"

namespace reconcile {

// Creates the ConfigMap for a new application. One that has Secrets or servers and no ConfigMap is
// from the first release, whose passwords have no salt.
Passwords::LoadSalt saltInConfigMap(kube::Client& client);

}  // namespace reconcile
