// examples/chaos/dead-cache.yaml against Django's stock login, with the webhook on an HTTPS server.
#include <gmock/gmock.h>

#include <iostream>

#include "e2e/support/faults.h"
#include "support/certificates.h"

namespace nightly_login_test {
namespace {

using namespace e2e;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kSite = E2E_EXAMPLES "/../tests/e2e/examples/login";

class NightlyLogin : public FaultTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "needs the local cluster, into which the image is loaded";
        }
        const auto built = run({E2E_EXAMPLES "/../tests/e2e/examples/image", "django"}, "", 480s);
        ASSERT_TRUE(built.ok()) << built.err;
        const auto loaded = power({"load-image", built.out.substr(0, built.out.find('\n'))}, 240s);
        ASSERT_TRUE(loaded.ok()) << loaded.err;
        FaultTest::SetUp();
    }

    void TearDown() override {
        if (havePower()) {
            cluster({"-n", kSystemNamespace, "delete", "secret", "chat", "--ignore-not-found"});
            FaultTest::TearDown();
        }
    }

    void startSiteAndReceiver() {
        const support::Authority authority("team");
        const auto host = "receiver." + ns() + ".svc";
        const auto identity = authority.issue({.commonName = "receiver", .names = {host}});
        createSecret(ns(), "receiver",
                     {{"certificate", identity.certificate}, {"key", identity.key}});
        createSecret(
            kSystemNamespace, "chat",
            {{"url", "https://" + host + ":8443/hooks/hidden"}, {"ca.crt", authority.pem()}});
        ASSERT_TRUE(
            kubectl({"create", "configmap", "site", std::string("--from-file=") + kSite}).ok());
        const auto applied = kubectl({"apply", "-f", std::string(kSite) + "/objects.yaml"});
        ASSERT_TRUE(applied.ok()) << applied.err;
        changeChartValues({"--set", "chaos.dependencyFaults=true,chaos.webhook.secretName=chat"});
        ASSERT_TRUE(becomesReady("shop", 300s));
    }

    static void createSecret(const std::string& where, const char* name, const base::Json& data) {
        const base::Json secret{{"apiVersion", "v1"},
                                {"kind", "Secret"},
                                {"metadata", {{"name", name}}},
                                {"stringData", data}};
        const auto created = cluster({"-n", where, "apply", "-f", "-"}, base::dumpJson(secret));
        ASSERT_TRUE(created.ok()) << created.err;
    }

    void edit(const std::string& spec) const {
        const auto done = kubectl({"patch", "chaosschedule", "dead-cache", "--type=merge", "-p",
                                   "{\"spec\":" + spec + "}"});
        ASSERT_TRUE(done.ok()) << done.err;
    }

    // The report of the run that the next message is about.
    std::string awaitMessage(size_t number) {
        EXPECT_TRUE(eventually(300s, "the webhook's message arrives", [&] {
            messages = kubectl({"logs", "receiver"}).out;
            size_t count = 0;
            for (auto at = messages.find("\"text\""); at != std::string::npos;
                 at = messages.find("\"text\"", at + 1)) {
                ++count;
            }
            return count >= number;
        })) << field("chaosschedule", "dead-cache", "/status");
        auto report =
            plugin({"chaos", "report", field("chaosschedule", "dead-cache", "/status/lastRun")})
                .out;
        std::cout << report << messages;
        return report;
    }

    std::string messages;
};

TEST_F(NightlyLogin, ADeadCacheFailsTheScheduleAndTheWebhookTellsOfItAndOfTheRecovery) {
    ASSERT_NO_FATAL_FAILURE(startSiteAndReceiver());
    ASSERT_TRUE(kubectl({"apply", "-f", E2E_EXAMPLES "/chaos/dead-cache.yaml"}).ok());
    edit(R"({"schedule": "* * * * *", "cooldownSeconds": 1})");
    ASSERT_THAT(awaitMessage(1),
                AllOf(HasSubstr(": Failed ("), HasSubstr("errorPercent 5 is broken"),
                      HasSubstr("at the step profile")));
    EXPECT_THAT(messages,
                AllOf(HasSubstr("/hooks/hidden {"), HasSubstr("The schedule has stopped")));
    EXPECT_EQ(readyPods("shop").size(), 1U);
    EXPECT_TRUE(conditionIs("shop", "Ready", "True"));
    const auto status = plugin({"status", "shop"});
    EXPECT_TRUE(status.ok());
    EXPECT_THAT(status.out, HasSubstr("dead-cache: Failed at"));

    edit(
        R"({"experiment": {"fault": {"dependency": {"name": "Database", "effect": "Delay", "delayMilliseconds": 50}}}})");
    ASSERT_TRUE(followAdvice("annotate").ok());
    EXPECT_THAT(awaitMessage(2), HasSubstr(": Resilient ("));
    edit(R"({"suspend": true})");
    EXPECT_THAT(messages, HasSubstr("was Resilient again"));
    const auto last =
        get("chaosrun", field("chaosschedule", "dead-cache", "/status/lastRun")).value();
    EXPECT_GT(base::intAt(last, "/status/measurements/during/p99Microseconds"), 100'000);
    const auto history = plugin({"chaos", "report", "--schedule", "dead-cache"}).out;
    std::cout << history << kubectl({"get", "chaosschedules"}).out;
    EXPECT_THAT(history,
                AllOf(HasSubstr("before an edit"), HasSubstr("Failed"), HasSubstr("Resilient")));
    const auto visible =
        kubectl({"get", "chaosruns,chaosschedules,events", "-o", "json"}).out +
        cluster({"-n", kSystemNamespace, "logs", "deployment/scalableapp-chaos"}).out;
    EXPECT_THAT(visible, AllOf(Not(HasSubstr("b=c d")), Not(HasSubstr("/hooks/hidden"))));
}

}  // namespace
}  // namespace nightly_login_test
