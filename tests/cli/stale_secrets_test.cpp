#include "cli/status/stale_secrets.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/json.h"
#include "cli/status/status_view.h"

namespace {

TEST(StaleSecrets, AreThoseWhoseDataChangedAfterAPodStarted) {
    const std::vector<base::Json> pods{*base::parseJson(R"({
        "metadata": {"labels": {"scalableapp.dev/tier": "web"}},
        "spec": {"containers": [{"envFrom": [{"secretRef": {"name": "keys"}}]}]},
        "status": {"containerStatuses": [{"state": {"running": {"startedAt": "2027-01-02T00:00:00Z"}}}]}})")};
    EXPECT_THAT(cli::secretsInEnvironment(pods), testing::ElementsAre("keys"));
    auto secret = *base::parseJson(R"({"metadata": {"name": "keys", "managedFields": [
        {"time": "2027-01-01T00:00:00Z", "fieldsV1": {"f:data": {}}},
        {"time": "2027-01-03T00:00:00Z", "fieldsV1": {"f:metadata": {}}}]}})");
    EXPECT_FALSE(cli::hasChangedSinceStart(secret, pods));
    secret["metadata"]["managedFields"][0]["time"] = "2027-01-03T00:00:00Z";
    EXPECT_TRUE(cli::hasChangedSinceStart(secret, pods));
}

TEST(StaleSecrets, StandBesideTheOperatorsWarningsInTheStatus) {
    const auto app = *base::parseJson(R"({"metadata": {"name": "shop", "namespace": "ns"},
        "status": {"warnings": [{"tier": "web", "message": "no requests"}]}})");
    EXPECT_THAT(cli::text(cli::viewOf(app, {.changedSecrets = {"keys"}}), {}, false),
                testing::HasSubstr("Warnings\n  web: no requests\n  the Secret keys has changed"));
}

}  // namespace
