// The commands that the status of a release advises, run as they are printed, under traffic.
#include <gmock/gmock.h>

#include <regex>
#include <sstream>

#include "e2e/support/visitors.h"

namespace release_advice_test {
namespace {

using namespace e2e;
using testing::HasSubstr;

class ReleaseAdvice : public VisitedTest {
  protected:
    void start(const std::string& manifest) {
        apply(manifest);
        ASSERT_TRUE(becomesReady("shop"));
        sendVisitors({.requestsPerSecond = 20, .timeoutMilliseconds = 5000});
    }

    // Waits until `status` or `release status` prints a command that begins so, and runs it.
    RunResult follow(const std::string& beginning) const {
        const std::regex command("kubectl (" + beginning + "( [-a-z0-9/=]+)*)");
        std::string text;
        std::smatch found;
        const auto printed = eventually(120s, "the advice: kubectl " + beginning, [&] {
            text = plugin({"status", "shop"}).out + plugin({"release", "status", "shop"}).out;
            return std::regex_search(text, found, command);
        });
        if (!printed) {
            throw std::runtime_error(printed.message() + ("\n" + text));
        }
        std::istringstream line(found[1]);
        const std::vector<std::string> words(std::istream_iterator<std::string>{line}, {});
        // plugin() appends the namespace, and the option is refused if it is given twice.
        const bool ofPlugin = words.front() == "scalableapp";
        EXPECT_TRUE(!ofPlugin || found.str(1).ends_with(" -n " + ns())) << found[0];
        auto done = ofPlugin ? plugin({words.begin() + 1, words.end() - 2}) : cluster(words);
        EXPECT_TRUE(done.ok()) << found[0] << ": " << done.err;
        return done;
    }

    testing::AssertionResult becomesSo(const std::string& pointer, const std::string& text) const {
        return eventually(120s, pointer + " has " + text,
                          [&] {
                              return field("scalableapp", "shop", pointer).find(text) !=
                                     std::string::npos;
                          })
               << field("scalableapp", "shop", pointer);
    }

    void rollBack() const {
        const auto done = plugin({"release", "rollback", "shop"});
        ASSERT_TRUE(done.ok()) << done.err;
        ASSERT_TRUE(isSeen());
        ASSERT_TRUE(becomesReady("shop"));
    }
};

TEST_F(ReleaseAdvice, ForAMigrationThatHangsOrFails) {
    const auto migrating = [](const std::string& script) {
        return appYaml("shop", "replicas: 1, drainSeconds: 3") +
               "  runAsUser: 1000\n  migration: {command: [sh, -c, '" + script +
               "'], overrides: {podTemplatePatch: {spec: {containers: "
               "[{name: task, image: \"tools:1\"}]}}}}\n";
    };
    ASSERT_NO_FATAL_FAILURE(start(migrating("true")));
    const auto good = field("scalableapp", "shop", "/spec");

    apply(migrating("trap exit TERM; while sleep 1; do :; done"));
    ASSERT_TRUE(eventually(60s, "the migration runs",
                           [&] { return readyPods("shop", "migration").size() == 1; }));
    // The whole name of the pod could be redacted as a random string.
    apply(migrating("echo no column in ${HOSTNAME##*-}; exit 1"));
    ASSERT_TRUE(becomesSo("/status/conditions", "waits for the earlier migration"));
    follow("delete job");

    ASSERT_TRUE(becomesSo("/status/migration/lastLogLines/0", "no column"));
    const auto first = field("scalableapp", "shop", "/status/migration/lastLogLines/0");
    EXPECT_THAT(follow("logs").out, HasSubstr(first));
    follow("delete job");
    ASSERT_TRUE(eventually(60s, "the migration has failed in another pod", [&] {
        const auto line = field("scalableapp", "shop", "/status/migration/lastLogLines/0");
        return line.starts_with("no column") && line != first;
    }));

    ASSERT_NO_FATAL_FAILURE(rollBack());
    EXPECT_EQ(field("scalableapp", "shop", "/spec"), good);
    expectNobodyFailed("the advice for a migration");
}

TEST_F(ReleaseAdvice, WorksAfterTheWebDeploymentWasDeletedDuringAHold) {
    apply(appYaml("shop", "replicas: 1, drainSeconds: 0"));
    ASSERT_TRUE(becomesReady("shop"));
    const auto serving = field("deployment", "shop-web", "/spec/template");
    apply(appYaml("shop", "replicas: 1, drainSeconds: 0, env: [{name: NEW, value: x}]") +
          "  migration: {command: [/usr/bin/shop, --no-such-option]}\n");
    ASSERT_TRUE(becomesSo("/status/conditions", "MigrationFailed"));
    ASSERT_TRUE(cluster({"delete", "deployment", "shop-web", "-n",
                         field("scalableapp", "shop", "/metadata/namespace")})
                    .ok());
    ASSERT_TRUE(eventually(60s, "the Deployment is back with the serving release", [&] {
        return field("deployment", "shop-web", "/spec/template") == serving;
    }));
    ASSERT_NO_FATAL_FAILURE(rollBack());
}

TEST_F(ReleaseAdvice, ForACanaryThatWaitsOrIsWithdrawn) {
    const auto checkedAt = [](const std::string& path) {
        return appYaml("shop",
                       "replicas: 1, drainSeconds: 3, canary: {seconds: 30, promotion: Manual}, "
                       "env: [{name: APP_VERSION, value: \"" +
                           path + "\"}], health: {path: \"" + path + "\"}");
    };
    ASSERT_NO_FATAL_FAILURE(start(checkedAt("/healthz")));
    const auto abortTest = [&] {
        ASSERT_TRUE(becomesSo("/status/canary/step", "Testing"));
        ASSERT_TRUE(plugin({"release", "abort", "shop"}).ok());
        ASSERT_TRUE(becomesSo("/status/canary/step", "Withdrawn"));
    };

    apply(checkedAt("/"));
    ASSERT_NO_FATAL_FAILURE(abortTest());
    follow("scalableapp release retry");
    ASSERT_TRUE(becomesSo("/status/canary/step", "Testing"));
    follow("scalableapp release promote");
    ASSERT_TRUE(becomesSo("/status/canary/step", "Promoted"));
    ASSERT_TRUE(becomesReady("shop"));
    const auto good = field("scalableapp", "shop", "/spec");

    apply(checkedAt("/no-such-path"));
    ASSERT_TRUE(becomesSo("/status/canary/step", "Starting"));
    ASSERT_TRUE(plugin({"release", "abort", "shop"}).ok());
    follow("scalableapp release rollback");
    ASSERT_TRUE(isSeen());
    ASSERT_TRUE(becomesReady("shop"));
    EXPECT_EQ(field("scalableapp", "shop", "/spec"), good);
    expectNobodyFailed("the advice for a canary");
}

}  // namespace
}  // namespace release_advice_test
