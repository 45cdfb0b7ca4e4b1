// The plugin's verbs that reach into pods, on real servers and while the first migration has failed.
#include <gmock/gmock.h>

#include <cstdlib>

#include "e2e/support/cluster.h"

namespace verbs_test {
namespace {

using base::Json;
using e2e::eventually;
using testing::AllOf;
using testing::HasSubstr;
using namespace std::chrono_literals;

// `sa` is the plugin and `k` is kubectl, both in the test's namespace. `await` polls a command.
constexpr const char* kPrelude = R"sh(
PATH=$1:$PATH NS=$2
sa() { kubectl-scalableapp -n "$NS" "$@"; }
k() { kubectl -n "$NS" "$@"; }
await() { until "$@"; do [ $SECONDS -lt 100 ] || { cat "$work"/*; exit 99; }; sleep 0.2; done; }
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -rf "$work"' EXIT
)sh";

// METHOD PATH BODY to the management API, from inside the broker's pod.
constexpr const char* kManagementRequest = R"sh(
exec 3<>/dev/tcp/127.0.0.1/15672
printf '%s /api/%s HTTP/1.0\r\nAuthorization: Basic %s\r\nContent-Length: %s\r\n\r\n%s' \
    "$1" "$2" "$(base64 -w 0 </etc/rabbitmq/login)" "${#3}" "$3" >&3
sed '1,/^\r$/d' <&3
)sh";

std::string variable(const char* name, const char* otherwise) {
    const char* value = std::getenv(name);
    return value == nullptr || *value == '\0' ? otherwise : value;
}

class Verbs : public e2e::ClusterTest {
  protected:
    // Where the API server and the forwarded ports can be reached.
    e2e::RunResult shell(const std::string& script, const std::string& input = "") const {
        std::vector<std::string> argv{"bash", "-c", kPrelude + script, "bash", E2E_PLUGIN_FOLDER,
                                      ns()};
        if (havePower()) {
            argv.insert(argv.begin(), {variable("CLUSTER", ""), "exec", "--"});
        }
        return e2e::run(argv, input, 150s);
    }

    std::string output(const std::string& script) const {
        auto result = shell(script);
        EXPECT_EQ(result.exitCode, 0) << script << "\n" << result.out << result.err;
        return result.out;
    }

    Json json(const std::string& script) const {
        return base::parseJson(output(script + " -o json")).value_or(Json());
    }

    Json manage(const std::string& method, const std::string& path, const Json& body) const {
        auto result = kubectl({"exec", "shop-rabbitmq-0", "-c", "rabbitmq", "--", "bash", "-c",
                               kManagementRequest, "bash", method, path, base::dumpJson(body)});
        EXPECT_TRUE(result.ok()) << result.err;
        return base::parseJson(result.out).value_or(Json());
    }

    Json take(const std::string& mode, int count) const {
        return manage("POST", "queues/%2F/team%2FOrders/get",
                      {{"count", count}, {"ackmode", mode}, {"encoding", "base64"}});
    }

    testing::AssertionResult queueHas(int64_t ready, int64_t dead) const {
        return eventually(60s, std::to_string(ready) + " ready, " + std::to_string(dead) + " dead",
                          [&] {
                              const auto listed = json("sa queue list shop");
                              return base::intAt(listed, "/queues/0/ready") == ready &&
                                     base::intAt(listed, "/queues/0/deadLetters") == dead;
                          });
    }

    void triesRun() const {
        auto result = shell(R"sh(sa run shop -- sh -c \
            'cat; psql "$DATABASE_URL" -XAtc "select current_user"; echo "$MODE" >&2; exit 7')sh",
                            "typed\n");
        EXPECT_EQ(result.exitCode, 7) << result.err;
        EXPECT_EQ(result.out, "typed\napp\n");
        EXPECT_THAT(result.err, HasSubstr("live\n"));
        EXPECT_THAT(output(R"sh(mkfifo "$work/keyboard"
            script -qec "kubectl-scalableapp -n $NS run shop -- tty" /dev/null <>"$work/keyboard")sh"),
                    HasSubstr("/dev/pts/"));

        // The command gets SIGTERM and the time to act on it. This image's STOPSIGNAL is SIGINT.
        EXPECT_THAT(output(R"sh(
            kubectl-scalableapp -n "$NS" run shop -- sh -c 'trap "sleep 1
                psql \"\$DATABASE_URL\" -c \"create table stopped ()\" >/dev/null; exit" TERM
                echo started; sleep 600 & wait' >"$work/out" 2>&1 </dev/null &
            await grep -q started "$work/out"
            kill -INT $!; wait $!; echo "exit $?"
            await sa psql shop -- -c 'table stopped' 2>/dev/null)sh"),
                    HasSubstr("exit 130"));

        EXPECT_THAT(output("sa run plain -- /usr/bin/shop --help"), HasSubstr("--port"))
            << "an image without a shell";
        EXPECT_TRUE(eventually(60s, "the pods are deleted",
                               [&] { return list("pods", "scalableapp.dev/tier=run").empty(); }));
    }

    void triesLogs() const {
        EXPECT_THAT(output("sa logs shop"),
                    AllOf(HasSubstr("[shop-"), HasSubstr("] no such column\n")));
        output(R"sh(
            kubectl-scalableapp -n "$NS" logs shop --tier database -f --tail 0 >"$work/out" &
            logged() { sa psql shop -- -c 'table followed' 2>/dev/null; grep -q followed "$work/out"; }
            await logged)sh");
    }

    void triesRedis() const {
        EXPECT_EQ(output("sa redis-cli shop -- set colour '[1,2]'"), "OK\n");
        EXPECT_EQ(output("sa redis-cli shop --admin -- config get maxmemory-policy"),
                  "maxmemory-policy\nallkeys-lru\n");
        EXPECT_EQ(output(R"sh(
            kubectl-scalableapp -n "$NS" port-forward shop cache --port 0 >"$work/out" &
            await grep -q REDISCLI_AUTH "$work/out"
            eval "$(tail -n 1 "$work/out") get colour")sh"),
                  "[1,2]\n");
    }

    void triesSwitchover() const {
        const auto before = field("scalableapp", "shop", "/status/database/primary");
        const auto said = output(R"sh(
            kubectl-scalableapp -n "$NS" port-forward shop database --port 0 >"$work/out" 2>"$work/err" &
            await grep -q PGPASSWORD "$work/out"
            sa switchover shop
            sa psql shop -- -XAt -c 'create extension earthdistance cascade' \
                -c 'select current_user, current_database()'
            sa psql shop --as-app -- -XAtc 'select current_user, earth()'
            await grep -q 'now forwarding' "$work/err"
            eval "$(tail -n 1 "$work/out") -XAtc 'create table forwarded ()'")sh");
        EXPECT_THAT(said, HasSubstr("CREATE EXTENSION\npostgres|app\napp|6378168\nCREATE TABLE\n"));
        EXPECT_NE(field("scalableapp", "shop", "/status/database/primary"), before);
    }

    void addsDeadLetters(const Json& properties, int count) const {
        for (int i = 0; i < count; ++i) {
            manage("POST", "exchanges/%2F/amq.default/publish",
                   {{"routing_key", "team/Orders"},
                    {"properties", properties},
                    {"payload", kBinaryBody},
                    {"payload_encoding", "base64"}});
            ASSERT_EQ(take("reject_requeue_false", 1).size(), 1U);
        }
    }

    void triesDeadLetters() const {
        const Json properties{{"message_id", "m1"},
                              {"content_type", "application/x-thing"},
                              {"user_id", "operator"},
                              {"headers", {{"attempt", 3}, {"trace", {{"id", "t1"}}}}}};
        addsDeadLetters(properties, 4);
        ASSERT_TRUE(queueHas(0, 4));
        const auto peeked = json("sa queue peek shop --limit 3");
        EXPECT_EQ(base::arrayAt(peeked, "/messages").size(), 3U);
        EXPECT_EQ(base::textAt(peeked, "/messages/0/body"), kBinaryBody);
        EXPECT_EQ(base::textAt(peeked, "/messages/0/reason"), "rejected");

        // The queue is full before all are moved.
        auto partial = shell("sa queue requeue shop orders -o json");
        EXPECT_EQ(partial.exitCode, 1);
        EXPECT_THAT(partial.err, HasSubstr("`maxLength`"));
        const auto moved =
            base::intAt(base::parseJson(partial.out).value_or(Json()), "/requeued").value_or(0);
        ASSERT_TRUE(queueHas(moved, 4 - moved));
        const auto back = take("ack_requeue_false", 4);
        EXPECT_EQ(base::textAt(back, "/0/payload"), kBinaryBody);
        EXPECT_EQ(base::textAt(back, "/0/properties/message_id"), "m1");
        EXPECT_EQ(base::textAt(back, "/0/properties/content_type"), "application/x-thing");
        EXPECT_EQ(base::intAt(back, "/0/properties/headers/attempt"), 3);
        EXPECT_EQ(base::textAt(back, "/0/properties/headers/trace/id"), "t1");
        EXPECT_EQ(base::textAt(back, "/0/properties/headers/x-original-user-id"), "operator");

        // With a limit on the dead-letter queue, `queue peek` could delete a message.
        manage("PUT", "policies/%2F/limited",
               {{"pattern", "dead$"}, {"priority", 100}, {"definition", {{"delivery-limit", 1}}}});
        EXPECT_TRUE(eventually(60s, "peek refuses", [&] {
            return shell("sa queue peek shop").err.find("Nothing was read") != std::string::npos;
        }));

        const std::string ask =
            R"sh(script -qec "kubectl-scalableapp -n $NS queue purge shop" /dev/null)sh";
        EXPECT_THAT(shell(ask, "n\n").out, HasSubstr("nothing was deleted"));
        EXPECT_EQ(base::intAt(json("sa queue purge shop --yes"), "/purged"), 4 - moved);
        EXPECT_TRUE(queueHas(0, 0));
    }

  private:
    static constexpr const char* kBinaryBody = "AP/+gAoN";
};

TEST_F(Verbs, ReachEveryServerWhileTheFirstMigrationHasFailed) {
    apply(R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  runAsUser: 999
  env: [{name: MODE, value: live}]
  migration: {command: [sh, -c, 'echo no such column; exit 1']}
  database: {replicas: 1}
  cache: {highlyAvailable: false}
  queue: {replicas: 1, queues: [{name: orders, brokerName: team/Orders, maxLength: 1}]}
  web: {replicas: 1, image: ')" +
          variable("POSTGRES_IMAGE", "postgres:17") + "'}\n");
    apply(appYaml("plain", "replicas: 1"));
    ASSERT_TRUE(eventually(300s, "the servers run and the migration has failed", [&] {
        return base::textAt(condition("shop", "Migrated"), "/reason") == "MigrationFailed" &&
               conditionIs("shop", "ReplicationHealthy", "True") &&
               conditionIs("shop", "QueueReady", "True");
    }));
    triesRun();
    triesLogs();
    triesRedis();
    triesDeadLetters();
    triesSwitchover();
}

}  // namespace
}  // namespace verbs_test
