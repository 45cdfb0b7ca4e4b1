// The application with every tier that the tests of this folder share.
#pragma once

#include "e2e/support/visitors.h"

namespace e2e {

inline constexpr const char* kWebWithMetrics = R"(ports: [{name: metrics, port: 9090}],
    env: [{name: METRICS_PORT, value: "9090"}, {name: ALLOW_TROUBLE, value: "true"},
          {name: ZONE, value: z1}])";
inline constexpr const char* kAllTiers = R"(
  loadBalancer: {algorithm: RoundRobin}
  cdn: {paths: [{match: "/static/*", ttlSeconds: 60}]}
  cache: {highlyAvailable: false, purpose: CacheAndSession}
  database: {replicas: 1, pooler: {mode: Transaction, replicas: 1}}
  queue: {replicas: 1, queues: [{name: orders}]}
  workers: [{name: orders, queue: orders, args: [worker], replicas: 1, health: {minReadySeconds: 1}}]
)";
inline constexpr const char* kMonitoring =
    R"({"exporters": true, "requestLogs": true, "availabilityTarget": "90"})";

class AllTiersTest : public VisitedTest {
  protected:
    static std::string unmonitored() {
        return appYaml("shop", std::string("replicas: 1, ") + kWebWithMetrics) + kAllTiers;
    }

    void useSharedShop() {
        useSharedApplication("all-tiers", unmonitored() + "  monitoring: " + kMonitoring + "\n");
    }
};

}  // namespace e2e
