// Checks whether a cluster meets the installation requirements and whether the installed components
// work. The functions take responses of the API server and make no requests.
#pragma once

#include <string>
#include <vector>

#include "api/status/app.h"
#include "base/json_fwd.h"

namespace cli {

enum class Verdict { Good, Warning, Bad };

struct Check {
    Verdict verdict = Verdict::Good;
    std::string what;    // the finding, such as "Kubernetes 1.36"
    std::string remedy;  // empty if the verdict is Good
};

// The oldest supported minor version of Kubernetes. The generated objects need
// `trafficDistribution` of Services (on by default since 1.31) and the `sleep` lifecycle hook
// (since 1.30). The chart and the README state the same version.
inline constexpr int kOldestMinor = 31;

Check serverCheck(const base::Json& version);
// Checks the metrics API. `apiService` is null if the kind or the object does not exist.
Check metricsCheck(const base::Json* apiService);
Check nodesCheck(const std::vector<base::Json>& nodes);
// Checks the rights for installing. `allowed` is whether the user may create CRDs and ClusterRoles.
Check rightsCheck(bool allowed);
// Checks the CRD `name`, such as "scalableapps.scalableapp.dev". `definition` is null if missing.
Check definitionCheck(const std::string& name, const base::Json* definition);
// Checks that `component` ("operator" or "chaos") runs, given its Deployments in all namespaces.
Check processCheck(const std::string& component, const std::vector<base::Json>& deployments);
Check appsCheck(const std::vector<base::Json>& apps);
// Returns the verdict for one item of `status.warnings`.
Verdict verdictOfWarning(const api::WarningStatus& warning, const api::AppStatus& status);
// Returns a check for each reason in `status.warnings`, naming the first application that has it.
std::vector<Check> warningChecks(const std::vector<base::Json>& apps);
// Returns a check for each of these problems that any application has: pending restarts, and
// failing backups, WAL archives or restore rehearsals.
std::vector<Check> conditionChecks(const std::vector<base::Json>& apps);

bool allWell(const std::vector<Check>& checks);  // true unless a check is Bad
std::string text(const std::vector<Check>& checks);
base::Json json(const std::vector<Check>& checks);

}  // namespace cli
