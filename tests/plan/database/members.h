// A database that runs, in a few lines for tests of its plan: what the API server, the StatefulSet's
// controller and Patroni would make of the intents.
//
//   auto seen = running(app, {{"leader"}, {"sync_standby"}, {"replica", {.ready = false}}});
//   plan::Plan plan = plan::planApp(app, seen);
//
#pragma once

#include <string>
#include <vector>

#include "plan/plan.h"

namespace database_test {

struct Condition {
    bool ready = true;
    bool outdated = false;            // of an older template
    std::string pendingRestart = {};  // Patroni's reason, as JSON
    std::string state = {};           // as Patroni has it; empty: as the role has it
    int64_t lagBytes = 0;
    bool diskFull = false;
    std::string unknownTimeZone = {};
    std::string tags = {};  // further ones, as JSON
};

struct Member {
    std::string role;  // as Patroni has it
    Condition condition = {};
};

api::ScalableApp app(const std::string& database = "{}", const std::string& spec = "{}");

plan::Observed running(const api::ScalableApp& app, const std::vector<Member>& members);

// Of the status's condition of this type; empty if there is none.
std::string conditionOf(const plan::Plan& plan, const std::string& type,
                        const std::string& field = "reason");

// The patch of Patroni's settings that the plan sends; an empty object if it sends none.
base::Json settingsSent(const plan::Plan& plan);

// As `running` makes them: shop-pg-0, ...
std::string podName(size_t number);
base::Json* find(plan::Observed& seen, const std::string& kind, const std::string& name);
const base::Json* find(const plan::Plan& plan, const std::string& kind, const std::string& name);

}  // namespace database_test
