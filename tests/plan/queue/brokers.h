// Brokers as the API server shows them and as they answer, for tests of what follows them.
//
//   plan::Observed seen = seenWith(queued(), 3);                   // three brokers, all ready
//   answer(seen, "queue/definitions", definitions(queued()));
#pragma once

#include <string>

#include "plan/plan.h"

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

// What the brokers say when all that the plan orders has been declared.
std::string definitions(const api::ScalableApp& app);

}  // namespace plan_test
