// Builds, compares and writes the status of a ScalableApp. Only writeStatus() sends a request.
#pragma once

#include <string>
#include <vector>

#include "api/condition.h"
#include "base/clock.h"
#include "base/json_fwd.h"
#include "kube/client.h"
#include "reconcile/apply.h"
#include "runtime/controller.h"

namespace reconcile {

// Adds the problems to `status`: Ready=False with the first problem's message, and Stalled or
// Reconciling. `app` supplies the previous status, so that an unchanged condition keeps its
// transition time.
base::Json withProblems(base::Json status, const std::vector<Problem>& problems,
                        const base::Json& app, base::WallTime now);

// Returns the status for an app whose spec cannot be parsed. The rest of its previous status is
// kept.
base::Json invalidSpec(const base::Json& app, const std::string& message, base::WallTime now);

// Removes the Stalled and Reconciling conditions that an earlier pass set for apply problems. The
// planner would otherwise take an existing Stalled to mean that a deadline has passed.
void forgetProblems(api::Conditions& conditions);

// Returns whether the app already has this status, ignoring the order of fields.
bool sameStatus(const base::Json& app, const base::Json& status);

// Returns true if the problem changes the Ready condition's reason or message, which merits an
// event.
bool saysSomethingNew(const base::Json& app, const Problem& problem);

kube::ApiResult<kube::ObjectPtr> writeStatus(kube::Client& client, const kube::Meta& app,
                                             const base::Json& status,
                                             const runtime::ReconcileContext& context);

}  // namespace reconcile
