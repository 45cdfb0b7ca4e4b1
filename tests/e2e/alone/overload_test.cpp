// Visitors and a crawler that together ask for more than the web pods can serve, with each order of
// the bulkhead's queue.
#include <algorithm>
#include <string>
#include <vector>

#include "e2e/support/inside.h"
#include "support/overload_scene.h"

namespace {

using namespace e2e;

class Overload : public InsideTest {
  protected:
    // Requests go straight to the balancers, in turns, so that these see the clients' addresses.
    support::OverloadOutcome play(const std::string& order, const support::OverloadScene& scene) {
        const auto balancers = pods("loadBalancer");
        const auto outcome =
            support::playOverload(scene, [&](const support::Ask& request, size_t number) {
                return ask(balancers.at(number % balancers.size()).at(8080), request);
            });
        outcome.print(order + ", crawler on " + std::to_string(scene.crawlers.size()) +
                      (scene.crawlers.size() == 1 ? " address" : " addresses"));
        return outcome;
    }

    // Their metrics list the table in which they count each client's requests.
    bool bothBalancersAreFair() const {
        const auto balancers = pods("loadBalancer");
        return balancers.size() == 2 && std::ranges::all_of(balancers, [&](const Pod& one) {
                   const auto metrics = ask(one.at(8404), {.path = "/metrics?scope=backend"}).body;
                   return metrics.find("proxy=\"fair.clients\"") != std::string::npos;
               });
    }
};

TEST_F(Overload, InFairOrderNoVisitorFailsAndTheBreakerStaysClosed) {
    // Two pods with four slots each and 200 ms for a request serve 40 requests a second.
    apply(appYaml("shop", withTroubleAllowed("replicas: 2")) +
          "  loadBalancer: {replicas: 2, algorithm: RoundRobin}\n"
          "  resilience:\n"
          "    timeoutSeconds: 4\n"
          "    circuitBreaker: {}\n"
          "    bulkhead: {maxConcurrentRequests: 4, maxPendingRequests: 100}\n");
    const auto all = addresses(110);
    const std::vector<std::string> visitors(all.begin(), all.begin() + 10);
    const std::vector<support::OverloadScene> scenes{
        {.visitors = visitors, .crawlers = {all.back()}, .seconds = 5},
        {.visitors = visitors, .crawlers = {all.begin() + 10, all.end()}, .seconds = 5}};
    ASSERT_TRUE(becomesReady("shop", 180s));
    ASSERT_EQ(pods("loadBalancer").size(), 2U);
    ASSERT_TRUE(allKnownByName(2));
    troubleAll("delay=200");
    for (const auto& scene : scenes) {
        EXPECT_GT(play("Arrival", scene).visitorsFailed, 0) << "the scene must be an overload";
    }

    change(R"({"spec":{"resilience":{"bulkhead":{"order":"Fair"}}}})");
    ASSERT_TRUE(
        eventually(90s, "the balancers are replaced", [&] { return bothBalancersAreFair(); }));
    ASSERT_TRUE(allKnownByName(2));
    for (const auto& scene : scenes) {
        const auto outcome = play("Fair", scene);
        EXPECT_EQ(outcome.visitorsFailed, 0);
        EXPECT_GT(outcome.crawlsServed, 16) << "more than the slots that were free at first";
        EXPECT_GT(outcome.crawlsTurnedAway, 0);
        EXPECT_EQ(outcome.crawlsServed + outcome.crawlsTurnedAway, outcome.crawls) << "no 5xx";
    }
    for (const auto& balancer : pods("loadBalancer")) {
        const auto circuit = ask(balancer.at(8404), {.path = "/circuit"}).body;
        EXPECT_NE(circuit.find("scalableapp_circuit_opened_total 0\n"), std::string::npos)
            << circuit;
    }
    EXPECT_TRUE(eventually(15s, "the status has the breaker as closed",
                           [&] { return conditionIs("shop", "CircuitOpen", "False"); }));
}

}  // namespace
