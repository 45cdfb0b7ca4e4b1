// `rotate` under visitors: the old logins work for as long as a pod may have them, and no longer.
#include <gmock/gmock.h>

#include <future>

#include "e2e/all_tiers/application.h"

namespace {

using namespace e2e;
using testing::Each;

// A workload of the user's own, which the verb cannot restart.
constexpr const char* kReport = R"yaml(apiVersion: v1
kind: Pod
metadata: {name: report}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: report
    image: tools:1
    command: [sleep, infinity]
    envFrom: [{secretRef: {name: shop-database}}]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
)yaml";

class Rotate : public AllTiersTest {
  protected:
    using Command = std::vector<std::string>;

    void start(const std::string& tiers) {
        apply(appYaml("shop", "replicas: 2") + tiers);
        ASSERT_TRUE(becomesReady("shop", 400s));
        visit();
    }

    void visit() {
        sendVisitors({.path = "/visit", .requestsPerSecond = 20, .timeoutMilliseconds = 15000});
    }

    std::string value(const std::string& secret, const std::string& key) const {
        return kubectl({"get", "secret", secret, "-o",
                        "go-template={{.data." + key + " | base64decode}}"})
            .out;
    }

    // Commands that log in with what the Secrets have now.
    std::vector<Command> logins() const {
        std::vector<Command> out{
            {"exec", "shop-rabbitmq-0", "--", "env", "HOME=/var/lib/rabbitmq", "rabbitmqctl",
             "authenticate_user", value("shop-queue", "username"), value("shop-queue", "password")},
            {"exec", "shop-sessions-0", "-c", "redis", "--", "sh", "-c",
             "REDISCLI_AUTH=$0 redis-cli ping | grep -q PONG", value("shop-sessions", "password")}};
        for (const char* secret : {"shop-database", "shop-pooler"}) {
            if (exists("secret", secret)) {
                out.push_back({"exec", "shop-pg-0", "-c", "postgres", "--", "psql",
                               value(secret, "uri"), "-c", "select from orders limit 1"});
            }
        }
        return out;
    }

    std::vector<bool> work(const std::vector<Command>& commands) const {
        std::vector<bool> out;
        out.reserve(commands.size());
        for (const auto& command : commands) {
            out.push_back(kubectl(command).ok());
        }
        return out;
    }

    void rotate(const std::string& expectedUser) {
        const auto old = logins();
        apply(kReport);
        const auto generation = get("deployment", "shop-web").value_or(base::Json::object());
        auto rotated = std::async(std::launch::async, [&] {
            return plugin({"rotate", "shop", "--timeout", "240", "-o", "json"}, 300s);
        });
        EXPECT_TRUE(eventually(150s, "the web pods are being replaced", [&] {
            return base::intAt(get("deployment", "shop-web").value_or(base::Json::object()),
                               "/metadata/generation") >
                   base::intAt(generation, "/metadata/generation");
        }));
        EXPECT_TRUE(becomesReady("shop"));
        EXPECT_THAT(work(old), Each(true));
        kubectl({"delete", "pod", "report"});
        const auto result = rotated.get();
        ASSERT_TRUE(result.ok()) << result.err;
        EXPECT_THAT(result.out, testing::HasSubstr(R"("shop-sessions")"));
        EXPECT_THAT(work(old), Each(false));
        EXPECT_THAT(work(logins()), Each(true));
        EXPECT_EQ(value("shop-queue", "username"), expectedUser);
        EXPECT_TRUE(plugin({"psql", "shop", "--as-app", "--", "-c", "select"}).ok());
        EXPECT_EQ(plugin({"redis-cli", "shop", "--", "ping"}).out, "PONG\n");
        EXPECT_TRUE(plugin({"queue", "peek", "shop"}).ok());
        EXPECT_TRUE(becomesReady("shop"));
        expectNobodyFailed("a rotation");
    }
};

TEST_F(Rotate, ChangesEveryPasswordWithoutAFailedRequest) {
    ASSERT_NO_FATAL_FAILURE(useSharedShop());
    ASSERT_NO_FATAL_FAILURE(visit());
    rotate("app_b");
}

TEST_F(Rotate, WithEveryServerReplicatedTwiceAndThroughFailovers) {
    ASSERT_NO_FATAL_FAILURE(
        start("  database: {replicas: 1, resources: {requests: {cpu: 50m, memory: 64Mi}}, pooler: "
              "{mode: Transaction}}\n"
              "  cache: {purpose: Session, memoryMiB: 64}\n"
              "  queue: {queues: [{name: orders}]}\n"));
    ASSERT_NO_FATAL_FAILURE(rotate("app_b"));
    ASSERT_NO_FATAL_FAILURE(rotate("app"));
    const auto current = logins();
    kubectl({"delete", "pod", "shop-pg-0", "shop-sessions-0", "shop-rabbitmq-0"}, "", 180s);
    EXPECT_TRUE(eventually(180s, "the new pods accept the same logins",
                           [&] { return testing::Value(work(current), Each(true)); }));
    EXPECT_TRUE(becomesReady("shop", 240s));
}

}  // namespace
