// The Secrets of an application's data tiers. The operator creates them once, and may not read
// them.
//
// A value may contain "${password:PURPOSE}". Passwords are derived from the operator's key, the
// application's namespace and name, and the purpose. So a deleted Secret comes back unchanged, and
// still fits the data. A rotated one comes back with a new password (plan/rotated_logins.h).
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Whether the Secret may have to be created: its workload does not exist yet, or a pod is waiting
// for the Secret. A workload is created only after its Secrets.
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
