// Builds, compares and writes the status of a ScalableApp. Only writeStatus() sends a request.
#pragma once

#include <string>
#include <vector>

#include "api/status/app.h"
#include "base/clock.h"
#include "base/json_fwd.h"
#include "kube/client.h"
#include "reconcile/apply.h"
#include "runtime/controller.h"

namespace reconcile {

// Adds the problem to `status`: Ready=False, the root cause, and Stalled or Reconciling. A condition
// that has the same value in `previous` keeps its transition time.
void addProblem(api::AppStatus& status, const Problem& problem, const api::Conditions& previous,
                base::WallTime now);

// Returns the stored status of an app that cannot be planned, with addProblem() applied. All
// other fields stay exactly as they are, including unknown ones.
base::Json storedStatusWith(const base::Json& app, const Problem& problem, base::WallTime now);

// Returns one problem that stands for all: the first one, with a count of the others. There must be
// at least one.
Problem combined(const std::vector<Problem>& problems);

// Removes the Stalled and Reconciling conditions that an earlier reconcile set when it failed to
// apply an object. The planner would otherwise misread that Stalled condition as a missed deadline.
void forgetProblems(api::Conditions& conditions);

// Returns whether the app already has this status, ignoring the order of fields.
bool sameStatus(const base::Json& app, const base::Json& status);

// Whether the problem changes the Ready condition's reason or message, which merits an event.
bool changesReadyCondition(const api::Conditions& previous, const Problem& problem);

kube::ApiResult<kube::ObjectPtr> writeStatus(kube::Client& client, const kube::Meta& app,
                                             const base::Json& status,
                                             const runtime::ReconcileContext& context);

}  // namespace reconcile
