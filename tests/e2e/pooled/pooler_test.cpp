// Planned changes of the database cost the clients of its pooler a wait, and no error.
#include <gmock/gmock.h>

#include <cstdlib>
#include <iostream>

#include "e2e/pooled/application.h"
#include "e2e/servers/writer.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

// pgbench ends a client at its first error, and says so.
constexpr const char* kClients = R"yaml(apiVersion: v1
kind: Pod
metadata: {name: clients, labels: {scalableapp.dev/app: shop}}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: clients
    image: postgres:17
    imagePullPolicy: IfNotPresent
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    env:
    - {name: WRITE, valueFrom: {secretKeyRef: {name: shop-pooler, key: uri}}}
    - {name: READ, valueFrom: {secretKeyRef: {name: shop-pooler, key: ro-uri}}}
    - {name: DIRECT, valueFrom: {secretKeyRef: {name: shop-database, key: uri}}}
    command:
    - bash
    - -c
    - |
      until psql "$WRITE" -qc 'create table written (number int)' 2>/dev/null; do sleep 0.2; done
      run() { pgbench -n -M prepared -T 3600 -R 20 -c 8 -f <(printf '%s;\n' "${@:2}") "$1" >/dev/null; }
      run "$WRITE" begin 'insert into written values (:client_id)' commit &
      run "$READ" 'select 1' &
      wait -n
)yaml";

class Pooler : public DatabaseTest {
  protected:
    static std::string app(const std::string& memory, const std::string& more = "") {
        return withDatabase(
            "resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: " + memory +
            "}}, pooler: {mode: Transaction, resources: {requests: {cpu: 20m}}}" + more);
    }

    int rows() const { return std::atoi(ask(primary(), "select count(*) from written").c_str()); }

    void expectNoError(const std::string& after) const {
        ASSERT_TRUE(becomesReady("shop", 300s)) << after;
        const int until = rows() + 20;
        EXPECT_TRUE(eventually(60s, "writes go on after " + after, [&] { return rows() > until; }));
        ASSERT_EQ(kubectl({"logs", "clients"}).out, "") << after;
        ASSERT_EQ(field("pod", "clients", "/status/phase"), "Running") << after;
    }

    void startClients() const {
        apply(kClients);
        ASSERT_NO_FATAL_FAILURE(expectNoError("the start"));
    }

    void switchOver() const {
        const auto switched = plugin({"switchover", "shop"});
        ASSERT_TRUE(switched.ok()) << switched.err;
        ASSERT_NO_FATAL_FAILURE(expectNoError("a switchover"));
    }
};

TEST_F(Pooler, HidesASwitchoverAndADeletedPrimary) {
    ASSERT_NO_FATAL_FAILURE(useSharedApplication("pooled", pooledShop()));
    ASSERT_NO_FATAL_FAILURE(startClients());
    EXPECT_THAT(base::dumpJson(readyPods("shop").at(0)), HasSubstr("shop-pooler"));
    ASSERT_NO_FATAL_FAILURE(switchOver());
    ASSERT_TRUE(kubectl({"delete", "pod", primary()}, "", 90s).ok());
    ASSERT_NO_FATAL_FAILURE(expectNoError("the primary's deletion"));
}

TEST_F(Pooler, ItsPodsKnowEachOtherAndRunCanBypassThem) {
    ASSERT_NO_FATAL_FAILURE(useSharedApplication("pooled", pooledShop()));
    for (const auto& pod : readyPods("shop", "pooler")) {
        EXPECT_TRUE(eventually(45s, "it forwards cancellations to the other pod", [&] {
            return kubectl({"exec", base::textAt(pod, "/metadata/name"), "--",
                            "/patroni/bin/python3", "-c",
                            "print(open('/tmp/scalableapp/pgbouncer.ini').read().split('[peers]')"
                            "[1].count('host='))"})
                       .out == "1\n";
        }));
    }
    EXPECT_THAT(plugin({"run", "shop", "--", "/usr/bin/shop", "--help"}).err,
                HasSubstr("use --direct"));
    EXPECT_THAT(plugin({"run", "shop", "--direct", "--", "/usr/bin/shop", "--help"}).err,
                testing::Not(HasSubstr("use --direct")));
}

TEST_F(Pooler, HidesTenSwitchoversARolloutAndARestart) {
    apply(app("500Mi"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    ASSERT_NO_FATAL_FAILURE(startClients());
    for (int i = 0; i < 10; ++i) {
        ASSERT_NO_FATAL_FAILURE(switchOver());
    }
    apply(app("510Mi"));
    ASSERT_TRUE(isSeen());
    ASSERT_NO_FATAL_FAILURE(expectNoError("a rollout"));
    apply(app("510Mi", ", parameters: [{name: shared_buffers, value: 64MB}]"));
    ASSERT_TRUE(eventually(180s, "the primary has restarted",
                           [&] { return ask(primary(), "show shared_buffers") == "64MB\n"; }));
    ASSERT_NO_FATAL_FAILURE(expectNoError("a restart"));
    std::cout
        << kubectl({"logs", "-l", "scalableapp.dev/tier=pooler", "--tail=-1"}).out
        << kubectl(
               {"exec", "clients", "--", "bash", "-c",
                R"(for url in DIRECT WRITE DIRECT WRITE; do echo -n "$url: "; )"
                R"(pgbench -n -T 3 -f <(echo 'select 1') "${!url}" | grep 'latency average'; done)"})
               .out;

    apply(withDatabase("resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 510Mi}}"));
    ASSERT_TRUE(
        eventually(120s, "the pooler is gone", [&] { return gone("deployment", "shop-pooler"); }));
    EXPECT_THAT(base::dumpJson(readyPods("shop").at(0)), testing::Not(HasSubstr("shop-pooler")));
}

}  // namespace
