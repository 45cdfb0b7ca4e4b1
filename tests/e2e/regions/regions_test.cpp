// A second region follows, serves, and takes over on request.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <iostream>

#include "e2e/regions/two_regions.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

class Regions : public TwoRegions {
  protected:
    // Through the region's load balancer.
    static testing::AssertionResult takesOrder(const Site& site, const std::string& key) {
        const auto path =
            "/api/v1/namespaces/" + site.namespace_ + "/services/shop:80/proxy/orders";
        return eventually(60s, site.region + " takes an order", [&] {
            return in(site, {"create", "--raw", path, "-f", "-"}, "product=1&key=" + key).ok();
        });
    }

    void expectBothByTheirContexts() const {
        auto config =
            base::parseJson(cluster({"config", "view", "--flatten", "-o", "json"}).out).value();
        for (const auto* site : {&east_, &west_}) {
            auto context = config["contexts"][0];
            context["name"] = site->region;
            context["context"]["namespace"] = site->namespace_;
            config["contexts"].push_back(std::move(context));
        }
        const auto file = std::filesystem::temp_directory_path() / (ns() + "-contexts");
        std::ofstream out(file);
        std::filesystem::permissions(file, std::filesystem::perms::owner_all);
        out << base::dumpJson(config) << std::flush;
        for (const char* word : {"status", "diff"}) {
            const auto done =
                pluginIn({}, {"region", word, "shop", "--kubeconfig", file, "--context", "east",
                              "--peer-context", "west", "-o", "json"});
            EXPECT_TRUE(done.ok() && base::parseJson(done.out).ok()) << done.out << done.err;
        }
        std::filesystem::remove(file);
    }

    static testing::AssertionResult hasOrders(const Site& site, const std::string& count) {
        return eventually(30s, site.region + " has every order",
                          [&] { return sql(site, "select count(*) from orders") == count; });
    }
};

TEST_F(Regions, OneFollowsAndTakesOverWithoutLosingAWrite) {
    const auto* small = R"({"database":{"replicas":0,"backup":null},
        "cache":{"purpose":"CacheAndSession","highlyAvailable":false,"memoryMiB":64},
        "jobs":[{"name":"rare","schedule":"0 0 29 2 *","command":["shop","migrate"]}]})";
    ASSERT_NO_FATAL_FAILURE(setUpBoth(small));
    EXPECT_TRUE(takesOrder(west_, "forwarded-to-east"));
    EXPECT_TRUE(hasOrders(west_, "1"));
    EXPECT_THAT(sql(west_, "delete from orders"), HasSubstr("read-only"));
    EXPECT_EQ(in(west_, {"get", "jobs", "-o", "name"}).out, "");
    expectBothByTheirContexts();
    EXPECT_THAT(verb(west_, {"failover", "--accept-loss"}).err,
                HasSubstr("answers as the primary"));
    EXPECT_THAT(pluginIn(east_, {"rotate", "shop"}).err, HasSubstr("shared with the other region"));

    const auto moved = verb(east_, {"switchover", "--to", "west", "-o", "json"}, &west_);
    ASSERT_TRUE(moved.ok() && base::parseJson(moved.out).ok()) << moved.err;
    EXPECT_EQ(shown(west_, "{.status.geo.takeoverTerm} {.status.geo.flushedTerm}"), "2 2");
    EXPECT_TRUE(eventually(60s, "west continues east's schedule", [&] {
        const auto last = in(west_, {"get", "cronjob", "shop-job-rare", "-o",
                                     "jsonpath={.status.lastScheduleTime}"});
        return last.ok() && !last.out.empty();
    }));
    EXPECT_TRUE(takesOrder(east_, "forwarded-to-west"));
    EXPECT_TRUE(hasOrders(east_, "2"));
    EXPECT_THAT(tryApply(base::dumpJson(manifest(east_, small))).err,
                HasSubstr("`term` may only rise"));
    EXPECT_THAT(in(east_, {"patch", "scalableapp", "shop", "--type=merge", "-p",
                           R"({"spec":{"geo":null}})"})
                    .err,
                HasSubstr("`geo.regions` may not be removed"));

    ASSERT_NO_FATAL_FAILURE(drill());
    EXPECT_TRUE(isReady(east_));
    EXPECT_TRUE(isReady(west_));
    std::cout << verb(east_, {"status"}, &west_).out;
}

TEST_F(Regions, RotateTheirPasswordsTogether) {
    ASSERT_NO_FATAL_FAILURE(setUpBoth(R"({"database":{"replicas":0,"backup":null}})"));
    const auto done = pluginIn(east_, {"rotate", "shop", "--peer-namespace", west_.namespace_});
    ASSERT_TRUE(done.ok()) << done.err;
    EXPECT_EQ(in(west_, {"exec", "shop-pg-0", "-c", "postgres", "--", "psql", "-Atc",
                         "select rolpassword is null from pg_authid where rolname = 'app'"})
                  .out,
              "t\n");
    const auto moved = verb(east_, {"switchover", "--to", "west"}, &west_);
    ASSERT_TRUE(moved.ok()) << moved.err;
    EXPECT_TRUE(takesOrder(west_, "with-the-new-password"));
    EXPECT_TRUE(isReady(east_));
    EXPECT_TRUE(isReady(west_));
}

}  // namespace
