// Web pods that hold every connection slot of the database, and the pooler that the status advises.
#include <gmock/gmock.h>

#include <cstdlib>
#include <string>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;

class FullDatabase : public DatabaseTest {
  protected:
    // A pod keeps eight sessions open, and listens only once it has one. Three pods fill the database.
    static std::string greedyApplication() {
        const char* image = std::getenv("POSTGRES_IMAGE");
        return R"yaml(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  runAsUser: 999
  database: {replicas: 0, storage: {sizeGiB: 1}, parameters: [{name: max_connections, value: "25"}]}
  web:
    image: )yaml" +
               std::string(image == nullptr ? "postgres:17" : image) + R"yaml(
    replicas: 3
    drainSeconds: 0
    health: {startupSeconds: 600}
    command:
      - perl
      - -MIO::Socket::INET
      - -e
      - |
        $SIG{TERM} = sub { exit };
        $SIG{PIPE} = "IGNORE";
        @psql = ("psql", $ENV{DATABASE_URL}, "-qtAv", "ON_ERROR_STOP=1", "-c", "select");
        sleep 2 while system @psql;
        for (1 .. 8) {
          next if fork;
          sleep 5 while system @psql, "-c", '\! sleep infinity';
        }
        $listener = IO::Socket::INET->new(LocalPort => 8080, Listen => 16);
        while ($client = $listener->accept) {
          sysread $client, $request, 4096;
          print $client "HTTP/1.0 200 OK\r\n\r\n";
          close $client;
        }
)yaml";
    }

    std::string warnings() const {
        const auto app = get("scalableapp", "shop").value_or(base::Json::object());
        return base::dumpJson(base::arrayAt(app, "/status/warnings"));
    }
};

TEST_F(FullDatabase, APoolerCuresItWhileAWebPodIsAlreadyUnready) {
    apply(greedyApplication());
    ASSERT_TRUE(eventually(240s, "three pods fill the database", [&] {
        return readyPods("shop").size() == 3 &&
               warnings().find("TooManyConnections") != std::string::npos;
    }));
    change(R"({"spec": {"web": {"replicas": 4}}})");
    ASSERT_TRUE(eventually(60s, "the fourth pod keeps the application from being Ready", [&] {
        return list("pods", "scalableapp.dev/tier=web").size() == 4 &&
               conditionIs("shop", "Ready", "False");
    }));
    EXPECT_TRUE(throughout(5s, "it gets no slot", [&] { return readyPods("shop").size() == 3; }));
    EXPECT_THAT(warnings(), testing::HasSubstr("add `database.pooler`"));

    change(
        R"({"spec": {"database": {"pooler": {"mode": "Transaction", "replicas": 1, "poolSize": 5}}}})");
    ASSERT_TRUE(becomesReady("shop", 180s));
    EXPECT_EQ(readyPods("shop").size(), 4U);
    EXPECT_TRUE(eventually(60s, "the warning ends", [&] {
        return warnings().find("TooManyConnections") == std::string::npos;
    }));
}

}  // namespace
