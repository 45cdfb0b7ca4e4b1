#include "api/canary.h"

#include "api/fields.h"
#include "api/scalable_app.h"

namespace api {

void readCanary(Fields& web, std::optional<Canary>& out) {
    web.object(
        "canary", out,
        "Sends a share of the visitors to each new release first, and withdraws the release if "
        "more of them get errors or slow responses. Adds the load balancer.",
        [&](Fields& from, Canary& canary) {
            from.integer("percent", canary.percent, 1, 50,
                         "Share of the visitors that get the new release.");
            from.integer("seconds", canary.seconds, 30, 86400, "How long the test lasts.");
            from.integer("slowMilliseconds", canary.slowMilliseconds, 1, 600000,
                         "A response that starts later than this counts as slow.");
            from.oneOf("promotion", canary.automatic, {{"Automatic", true}, {"Manual", false}},
                       "`Manual` waits for `kubectl scalableapp release promote`. A failing "
                       "release is withdrawn in both modes.");
        });
}

void checkCanary(Fields& spec, const ScalableApp& app) {
    spec.rule(!app.web.canary || app.loadBalancer.algorithm != Algorithm::SourceIPHash,
              "`web.canary` may not be combined with `loadBalancer.algorithm: SourceIPHash`, "
              "because visitors would lose their pod: choose another algorithm",
              {"!has(self.web.canary) || !has(self.loadBalancer) || "
               "!has(self.loadBalancer.algorithm) || self.loadBalancer.algorithm != "
               "'SourceIPHash'"});
}

}  // namespace api
