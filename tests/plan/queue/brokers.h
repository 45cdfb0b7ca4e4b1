// Brokers as the API server shows them and as they answer, for tests of what follows them.
//
//   plan::Observed seen = seenWith(queued(), 3);                   // three brokers, all ready
//   declared(seen, queued());
#pragma once

#include <string>

#include "plan/plan.h"
#include "plan/queue/versions.h"

namespace plan_test {

// An app with the queue `orders`; `more`: further fields of `queue`.
api::ScalableApp queued(const std::string& more = "{}", const std::string& spec = "{}");

// Every object of the tier is there, and its pods, of which the first `ready` are ready.
plan::Observed seenWith(const api::ScalableApp& app, int ready);

base::Json broker(int number, bool ready);
base::Json claimOf(int number, bool member);

void answer(plan::Observed& seen, const std::string& question, const std::string& body,
            int status = 200);

// That broker reports the queue's length, as only its leader does.
void leads(plan::Observed& seen, int number, const std::string& queue);

// The answers of brokers of this release that have everything of this app, with its limits in force.
void declared(plan::Observed& seen, const api::ScalableApp& app,
              const plan::Series& series = {4, 3});

// The answers of brokers that have nothing yet.
void undeclared(plan::Observed& seen, const api::ScalableApp& app);

// Every broker reports this version.
void runs(plan::Observed& seen, const std::string& version);

}  // namespace plan_test
