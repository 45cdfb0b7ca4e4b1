// Secrets of an app's data tiers: made once, by an operator that may not read them.
//
//   if (plan::secretMayBeMissing(observed, "StatefulSet", "shop-pg", "shop-database")) {
//       out.secrets.push_back(plan::secretOf(app, "shop-database", "database", {
//           {"username", "app"}, {"password", "${password:database}"}}));
//   }
//
// The passwords are derived from the operator's key, the app's namespace and name, and the purpose:
// one that was deleted comes back as it was, and fits the data that stayed. One that was rotated comes
// back with a new password (plan/rotated_logins.h). Thread safety: pure.
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// A workload is made after the Secrets that its pods need: while there is one they were made. When
// one has been deleted since, a pod that starts says so.
bool secretMayBeMissing(const Observed& observed, const std::string& workloadKind,
                        const std::string& workload, const std::string& secret);

// Annotations for an object without an owner. Argo CD would take it for one of its own that has left
// Git, because of its label `app.kubernetes.io/instance`.
base::Json pruneProtection();

// Stays with the data when the app goes: it has no owner.
SecretIntent secretOf(const api::ScalableApp& app, const std::string& name, const std::string& tier,
                      const std::map<std::string, std::string>& values);

}  // namespace plan
