// `restore --swap` refuses while a ConfigMap leads to the original's servers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "cli/stub_cluster.h"

namespace cli_test {
namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

class SwapConfigMaps : public testing::Test {
  protected:
    SwapConfigMaps() {
        cluster_.answer(kShopPath, {{200, base::parseJson(R"({
            "apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
            "metadata": {"name": "shop", "namespace": "ns", "uid": "u", "resourceVersion": "1"},
            "spec": {"database": {"backup": {}}, "cache": {},
                     "queue": {"queues": [{"name": "orders"}]},
                     "web": {"image": "shop:1", "envFrom": [{"configMapRef": {"name": "variables"}}],
                             "volumes": [{"name": "files", "mountPath": "/etc/shop",
                                          "configMap": {"name": "shop-files"}}]},
                     "workers": [{"name": "mail", "env": [{"name": "A", "valueFrom": {
                         "configMapKeyRef": {"name": "shared", "key": "used"}}}]}]}})")
                                              .value()}});
        put("variables", {{"QUEUE_HOST", "shop-queue"}, {"MODULE", "shop.production"}});
        put("shop-files", {{"app.yaml",
                            "# shop-pg-rw\nredis:\n  host: shop-redis-rw\n"
                            "database: postgres://app:hush@shop-pg-ro.ns.svc/app\n"
                            "\"queue_host\": \"shop-queue\"\nname: shop\n"}});
        put("shared", {{"used", "1"}, {"of-another", "shop-pg-rw"}});
    }

    void put(const std::string& name, const Json& data, int status = 200) {
        const Json configMap{
            {"apiVersion", "v1"},
            {"kind", "ConfigMap"},
            {"metadata", {{"name", name}, {"namespace", "ns"}, {"resourceVersion", "1"}}},
            {"data", data}};
        cluster_.answer("/api/v1/namespaces/ns/configmaps/" + name, {{status, configMap}});
    }

    e2e::RunResult swap() const { return cluster_.run({"restore", "shop", "--swap"}); }

    StubCluster cluster_;
};

TEST_F(SwapConfigMaps, EachLineWithAServerOfTheOriginalIsListed) {
    const auto refused = swap();
    EXPECT_EQ(refused.exitCode, 1);
    EXPECT_EQ(refused.out, "");
    for (const char* part :
         {"variables, key QUEUE_HOST, line 1: shop-queue has to be shop-restored-queue",
          "shop-files, key app.yaml, line 3: shop-redis-rw has to be shop-restored-redis-rw",
          "line 4: shop-pg-ro has", "line 5: shop-queue has",
          "copies named shop-restored-files, shop-restored-variables"}) {
        EXPECT_THAT(refused.err, HasSubstr(part));
    }
    EXPECT_THAT(refused.err, Not(testing::ContainsRegex("hush|MODULE|shared|yaml, line [126]")));
}

TEST_F(SwapConfigMaps, CorrectedCopiesTakeTheirPlace) {
    put("shop-restored-variables", {{"QUEUE_HOST", "shop-restored-queue"}});
    put("shop-restored-files", {{"app.yaml", "host: shop-redis-rw"}});
    EXPECT_THAT(swap().err, HasSubstr("ConfigMap shop-restored-files, key app.yaml, line 1"));
    put("shop-restored-files", {{"app.yaml", "host: shop-restored-redis-rw"}});
    const auto printed = swap();
    ASSERT_EQ(printed.exitCode, 0) << printed.err;
    for (const char* name : {"shop-restored-variables", "shop-restored-files", "shared"}) {
        EXPECT_THAT(printed.out, HasSubstr(std::string("name: ") + name));
    }
}

TEST_F(SwapConfigMaps, OneThatMayNotBeReadIsNamed) {
    put("variables", Json::object(), 403);
    put("shop-files", Json::object());
    const auto printed = swap();
    EXPECT_EQ(printed.exitCode, 0) << printed.err;
    EXPECT_THAT(printed.err, HasSubstr("The ConfigMap variables was not searched"));
}

TEST_F(SwapConfigMaps, ARestoreUnderTheSameNameKeepsThem) {
    EXPECT_EQ(cluster_.run({"restore", "shop", "--name", "shop", "--swap"}).exitCode, 0);
}

}  // namespace
}  // namespace cli_test
