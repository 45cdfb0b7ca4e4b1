// Each remedy that removes, deletes or adds a tier is followed in the state that prints it, and ends
// Ready. The web pods need the tier, so no rollout without it can end.
#include <gmock/gmock.h>

#include <iterator>
#include <sstream>

#include "e2e/servers/writer.h"

namespace removal_remedies_test {
namespace {

using namespace e2e;

class RemovalRemedies : public DatabaseTest {
  protected:
    // The web pods run Perl from the database's image, and serve only if they have the variable.
    void applyTiers(const std::string& tiers, const std::string& needed) const {
        apply(R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  runAsUser: 1000
  web:
    image: postgres:17
    replicas: 1
    drainSeconds: 0
    command:
      - perl
      - -MIO::Socket::INET
      - -e
      - |
        $SIG{TERM} = sub { exit };
        $status = $ENV{$ARGV[0]} ? 200 : 503;
        $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 9);
        while ($client = $server->accept) {
          sysread $client, $request, 4096;
          print $client "HTTP/1.0 $status -\r\n\r\n";
          close $client;
        }
    args: [)" +
              needed + "]\n" + tiers + "\n");
    }

    // Runs the `kubectl delete` that the status prints after these words.
    void followAdviceAfter(const std::string& words) const {
        std::string advice;
        ASSERT_TRUE(eventually(120s, words, [&] {
            const auto status =
                kubectl({"get", "scalableapp", "shop", "-o",
                         "jsonpath={.status.conditions[0].message}\"{.status.warnings}"})
                    .out;
            const auto begin = status.find("kubectl delete ", status.find(words));
            advice = begin == std::string::npos ? "" : status.substr(begin);
            return !advice.empty();
        }));
        std::istringstream command(advice.substr(0, advice.find_first_of("\";")));
        std::vector<std::string> arguments{std::istream_iterator<std::string>(command), {}};
        arguments.erase(arguments.begin());
        const auto result = kubectl(arguments);
        ASSERT_TRUE(result.ok()) << advice << ": " << result.err;
    }

    void awaitRemovalOf(const std::string& tier) const {
        ASSERT_TRUE(eventually(120s, tier + " is removed", [&] {
            return kubectl({"get", "statefulsets,pods", "-o", "name", "-l",
                            "scalableapp.dev/tier=" + tier})
                .out.empty();
        }));
    }

    void deleteClaimsOf(const std::string& tier) const {
        ASSERT_TRUE(kubectl({"delete", "pvc", "-l", "scalableapp.dev/tier=" + tier}).ok());
    }
};

TEST_F(RemovalRemedies, OfAMisspelledStorageClass) {
    for (const auto& [tier, needed, fields] :
         {std::tuple<std::string, std::string, std::string>("database", "DATABASE_URL",
                                                            "replicas: 0, "),
          {"cache", "SESSION_URL", "purpose: Session, highlyAvailable: false, memoryMiB: 64, "},
          {"queue", "QUEUE_URL", "replicas: 1, queues: [{name: orders}], "},
          {"bucket", "BUCKET_NAME", ""}}) {
        SCOPED_TRACE(tier);
        const auto withClass = "  " + tier + ": {" + fields + "storage: {sizeGiB: 1";
        applyTiers(withClass + ", storageClassName: misspelled}}", needed);
        ASSERT_TRUE(eventually(120s, "the remedy of ClaimPending", [&] {
            return base::textAt(condition("shop", "Ready"), "/message")
                       .find("remove it from the spec, apply, delete its pending PVCs") !=
                   std::string::npos;
        }));
        applyTiers("", needed);
        ASSERT_NO_FATAL_FAILURE(awaitRemovalOf(tier));
        deleteClaimsOf(tier);
        applyTiers(withClass + "}}", needed);
        ASSERT_TRUE(becomesReady("shop", 240s));
        ASSERT_TRUE(kubectl({"delete", "scalableapp", "shop", "--cascade=foreground"}).ok());
    }
}

TEST_F(RemovalRemedies, OfACacheThatCannotChange) {
    const std::string cache = "  cache: {highlyAvailable: false, memoryMiB: 64";
    const std::string persistent = cache + ", persistence: AppendOnly";
    applyTiers(cache + "}", "CACHE_URL");
    ASSERT_TRUE(becomesReady("shop", 120s));

    applyTiers(persistent + "}", "CACHE_URL");
    ASSERT_NO_FATAL_FAILURE(followAdviceAfter("PersistenceFixed"));
    ASSERT_TRUE(becomesReady("shop", 120s));

    const auto zonal = persistent + ", storage: {storageClassName: zone-disk}}";
    applyTiers(zonal, "CACHE_URL");
    ASSERT_NO_FATAL_FAILURE(followAdviceAfter("StorageClassFixed"));
    ASSERT_TRUE(becomesReady("shop", 120s));
    EXPECT_EQ(field("pvc", "data-shop-redis-0", "/spec/storageClassName"), "zone-disk");

    // The way to Valkey, to separate logins, and to another class for a bucket.
    applyTiers("", "CACHE_URL");
    ASSERT_NO_FATAL_FAILURE(followAdviceAfter("is no longer in the spec"));
    ASSERT_NO_FATAL_FAILURE(awaitRemovalOf("cache"));
    deleteClaimsOf("cache");
    applyTiers(persistent + "}", "CACHE_URL");
    EXPECT_TRUE(becomesReady("shop", 120s));
}

// A cordoned node looks to the scheduler like one that is gone.
TEST_F(RemovalRemedies, OfAMemberWhoseNodeIsGone) {
    applyTiers("  database: {replicas: 1, storage: {sizeGiB: 1}}", "DATABASE_URL");
    ASSERT_TRUE(becomesReady("shop", 240s));
    const auto standby = field("scalableapp", "shop", "/status/database/primary") == "shop-pg-0"
                             ? "shop-pg-1"
                             : "shop-pg-0";
    const auto node = field("pod", standby, "/spec/nodeName");
    ASSERT_TRUE(cluster({"cordon", node}).ok());
    EXPECT_TRUE(kubectl({"delete", "pod", standby}).ok());
    followAdviceAfter("gone for good");
    EXPECT_TRUE(becomesReady("shop", 240s));
    EXPECT_NE(field("pod", standby, "/spec/nodeName"), node);
    EXPECT_TRUE(cluster({"uncordon", node}).ok());
}

}  // namespace
}  // namespace removal_remedies_test
