// A database that loses its primary, and an application that loses its database: no acknowledged
// write is lost.
#include <future>
#include <iostream>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;

class Database : public DatabaseTest {
  protected:
    // What a member leaves that was ended before it had any data: it alone was to make the first.
    void leaveAnUnfinishedStart() const {
        apply(R"(apiVersion: v1
kind: Endpoints
metadata:
  name: shop-pg-rw-config
  labels: {scalableapp.dev/patroni: shop-pg-rw}
  annotations: {initialize: "", scalableapp.dev/initialized-by: shop-pg-0}
)");
    }
};

TEST_F(Database, KeepsEveryAcknowledgedWriteWhateverGoes) {
    leaveAnUnfinishedStart();
    apply(withDatabase());
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_TRUE(conditionIs("shop", "ReplicationHealthy", "True"));
    startWriter();
    ASSERT_TRUE(eventually(60s, "the first writes are acknowledged",
                           [&] { return acknowledged().numbers.size() > 20; }));

    // Every kube-proxy reacts to a changed EndpointSlice.
    const auto lock = [&] { return field("endpoints", "shop-pg-rw", "/metadata/resourceVersion"); };
    const auto slices = [&] {
        return kubectl({"get", "endpointslices", "-l", "kubernetes.io/service-name=shop-pg-rw",
                        "-o", "jsonpath={.items[*].metadata.resourceVersion}"})
            .out;
    };
    const auto mirrored = slices();
    EXPECT_NE(mirrored, "");
    for (int renewal = 0; renewal < 5; ++renewal) {
        const auto version = lock();
        ASSERT_TRUE(eventually(30s, "the lock is renewed", [&] { return lock() != version; }));
    }
    EXPECT_EQ(slices(), mirrored);

    auto lost = primary();
    auto log = std::async(std::launch::async, [&] { return kubectl({"logs", "-f", lost}).out; });
    ASSERT_TRUE(eventually(30s, "the primary is evicted, as by a drain", [&] {
        return kubectl({"create", "--raw",
                        "/api/v1/namespaces/" + ns() + "/pods/" + lost + "/eviction", "-f", "-"},
                       R"({"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":")" +
                           lost + "\"}}")
            .ok();
    }));
    EXPECT_NE(log.get().find("switchover: demoting myself"), std::string::npos);
    ASSERT_TRUE(eventually(60s, "another member is the primary",
                           [&] { return !primary().empty() && primary() != lost; }));
    auto until = acknowledged().numbers.size() + 20;
    ASSERT_TRUE(eventually(120s, "writes are acknowledged again",
                           [&] { return acknowledged().numbers.size() > until; }));
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_TRUE(eventually(30s, "an event tells of the promotion", [&] {
        return !kubectl({"get", "events", "--field-selector=reason=PrimaryPromoted", "-o", "name"})
                    .out.empty();
    }));
    auto all = acknowledged();
    EXPECT_EQ(missing(stored(), all.numbers), 0U);
    std::cout << "primary evicted: " << all.longestGapMs << " ms without writes, of "
              << all.numbers.size() << " acknowledged none is lost\n";
    EXPECT_LT(all.longestGapMs, 15000);

    // Without the clause nothing of it runs; with it the data is there again.
    kubectl({"delete", "pod", "writer"});
    auto before = stored();
    apply(shop(""));
    ASSERT_TRUE(eventually(120s, "the database is gone", [&] {
        return gone("statefulset", "shop-pg") && readyPods("shop", "database").empty();
    }));
    EXPECT_TRUE(exists("persistentvolumeclaim", "data-shop-pg-0"));
    apply(withDatabase());
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_EQ(stored(), before);
}

}  // namespace
