// Builds observed state for planner tests, as the API server and its controllers would produce it.
#pragma once

#include <string>
#include <vector>

#include "plan/plan.h"

namespace plan_test {

api::ScalableApp app(const std::string& web = R"({"image":"shop:1"})",
                     const std::string& spec = "{}");

base::WallTime clockStart();

// Returns the state with all intents applied and the Deployment rolled out. `ready` of its pods are
// ready (all if negative), and the others run but are unready.
plan::Observed seenAfter(const api::ScalableApp& app, int ready = -1);

base::Json* find(plan::Observed& seen, const std::string& kind, const std::string& name = "");
// Replaces the state of every pod that is not ready.
void setStates(plan::Observed& seen, const base::Json& containerStatus);
// Copies the plan's status into the app, as if it had been written and read back.
void remember(api::ScalableApp& app, const plan::Plan& plan);

const api::Condition* condition(const plan::Plan& plan, const std::string& type);
base::Json object(const plan::Plan& plan, const std::string& kind);
// Returns a ready pod of the tier `cdn`, annotated with the cache epoch if one is given.
base::Json edgePod(const std::string& name, const std::string& epoch = "");

// Sets an edge pod's poll response: its cache epoch, and which origins it can reach.
void setEdgeAnswer(plan::Observed& seen, const std::string& pod, const std::string& epoch,
                   const std::vector<bool>& origins = {true});
// Sets the circuit breaker state that a balancer reports: closed (0), half-open (1) or open (2).
void setCircuitAnswer(plan::Observed& seen, const std::string& pod, int state);
// Records that a balancer has not answered polls for the duration `since`.
void isSilent(plan::Observed& seen, const std::string& balancer, std::chrono::seconds since);

}  // namespace plan_test
