// The Secrets of an application's data tiers. The operator creates them once, and cannot read them.
//
// "${password:PURPOSE}" in a value is replaced with a password derived from the operator's key, the
// application's namespace and name, and the purpose. So a deleted Secret is recreated with the same
// password. After `kubectl scalableapp rotate`, it gets a random one (plan/rotated_logins.h).
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Whether the Secret may be missing. The operator cannot read Secrets, so it looks for two signs: a
// pod is waiting for the Secret, or `workload`, which is created after the Secret, does not exist.
bool secretMayBeMissing(const Observed& observed, const std::string& workloadKind,
                        const std::string& workload, const std::string& secret);

// Returns the annotations that keep Argo CD from pruning an object without an owner. Because of its
// label `app.kubernetes.io/instance`, Argo CD would treat it as an object that was removed from
// Git.
base::Json pruneProtection();

// Returns a Secret without an owner, so that it stays with the data when the application is
// deleted.
SecretIntent secretOf(const api::ScalableApp& app, const std::string& name, const std::string& tier,
                      const std::map<std::string, std::string>& values);

}  // namespace plan
