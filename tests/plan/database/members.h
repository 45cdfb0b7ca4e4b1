// Builds the observed state of a running database for tests of its plan, as the API server, the
// StatefulSet controller and Patroni would produce it.
//
//   auto seen = running(app, {{"leader"}, {"sync_standby"}, {"replica", {.ready = false}}});
//   plan::Plan plan = plan::planApp(app, seen);
#pragma once

#include <string>
#include <vector>

#include "plan/plan.h"

namespace database_test {

struct Condition {
    bool ready = true;
    bool outdated = false;            // The pod has an older template.
    std::string pendingRestart = {};  // Patroni's reason, as JSON
    std::string state = {};           // Patroni's state. If empty, it follows from the role.
    int64_t lagBytes = 0;
    bool diskFull = false;
    std::string unknownTimeZone = {};
    std::string tags = {};  // Additional Patroni tags, as JSON.
};

struct Member {
    std::string role;  // Patroni's name for the role.
    Condition condition = {};
};

api::ScalableApp app(const std::string& database = "{}", const std::string& spec = "{}");

plan::Observed running(const api::ScalableApp& app, const std::vector<Member>& members);

// Returns a field of a condition in the plan's status; empty if the condition is absent.
std::string conditionOf(const plan::Plan& plan, const std::string& type,
                        const std::string& field = "reason");

// The patch of Patroni's settings that the plan sends; an empty object if it sends none.
base::Json settingsSent(const plan::Plan& plan);

inline api::AppStatus statusOf(const plan::Plan& plan) {
    return api::fromJson<api::AppStatus>(plan.status);
}

// Makes the next plan see a finished backup. Later plans do not, because the part has no location.
inline void pretendBackup(api::Part<api::BackupStatus>& status) {
    status = api::BackupStatus{.last = api::LastBackup{}};
}

// Returns the name that running() gives a pod, such as shop-pg-0.
std::string podName(size_t number);
base::Json* find(plan::Observed& seen, const std::string& kind, const std::string& name);
const base::Json* find(const plan::Plan& plan, const std::string& kind, const std::string& name);

}  // namespace database_test
