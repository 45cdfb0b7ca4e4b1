// Builds the objects and poll responses of RabbitMQ brokers, for tests of the planner.
#pragma once

#include <string>

#include "plan/plan.h"
#include "plan/queue/versions.h"

namespace plan_test {

// Returns an app with the queue `orders`. `more` has further fields of `queue`.
api::ScalableApp queued(const std::string& more = "{}", const std::string& spec = "{}");

// Returns a state with all objects and pods of the queue tier. The first `ready` pods are ready.
plan::Observed seenWith(const api::ScalableApp& app, int ready);

base::Json broker(int number, bool ready);
base::Json claimOf(int number, bool member);

void answer(plan::Observed& seen, const std::string& question, const std::string& body,
            int status = 200);

// Makes a broker report the queue's length, which only the queue's leader does.
void leads(plan::Observed& seen, int number, const std::string& queue);

// Sets the responses of brokers of version `series` that have all of the app's objects and limits.
void declared(plan::Observed& seen, const api::ScalableApp& app,
              const plan::Series& series = {4, 3});

// Sets the responses of brokers in which nothing is declared yet.
void undeclared(plan::Observed& seen, const api::ScalableApp& app);

// Makes every broker report this version.
void runs(plan::Observed& seen, const std::string& version);

}  // namespace plan_test
