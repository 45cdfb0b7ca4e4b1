// The clusters, bindings and migrations of a sharded database, given what its mover reports.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "plan/database/members.h"
#include "plan/database/sharding/mover.h"
#include "plan/database/sharding/sharding.h"
#include "plan/plan.h"

namespace {

using namespace database_test;
using base::Json;
using base::textAt;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// Applies each plan, gives every database StatefulSet a primary, and answers for the mover.
class Sharded : public testing::Test {
  protected:
    void ask(const std::string& database, const std::string& more = "{}") {
        auto next = app(R"({"replicas":0,)" + database + "}", more);
        next.remember(api::toJson(spec_.status));
        spec_ = std::move(next);
    }

    const plan::Plan& settle() {
        for (int i = 0; i < 6; ++i) {
            plan_ = plan::planApp(spec_, observe());
            spec_.remember(plan_.status);
            for (const auto& removal : plan_.removals) {
                objects_.erase(removal.kind + "/" + removal.name);
            }
            for (const auto& [object] : plan_.intents) {
                const auto key = textAt(object, "/kind") + "/" + textAt(object, "/metadata/name");
                objects_[key] = object;
                objects_[key]["metadata"]["uid"] = key;
            }
        }
        return plan_;
    }

    std::vector<std::string> named(const std::string& kind) const {
        std::vector<std::string> out;
        for (const auto& [key, object] : objects_) {
            if (key.starts_with(kind + "/")) {
                out.push_back(key.substr(kind.size() + 1));
            }
        }
        return out;
    }

    std::string variable(const std::string& object, const std::string& name) const {
        for (const auto& one :
             base::arrayAt(objects_.at(object), "/spec/template/spec/containers/0/env")) {
            if (textAt(one, "/name") == name) {
                return textAt(one, "/value") + textAt(one, "/valueFrom/secretKeyRef/name");
            }
        }
        return "";
    }

    void endJob(const std::string& name, const char* how) {
        objects_.at("Job/" + name)["status"]["conditions"] = Json::array(
            {{{"type", how}, {"status", "True"}, {"lastTransitionTime", "2027-01-15T08:00:00Z"}}});
    }

    std::string said(const char* type, const char* field = "reason") const {
        return database_test::conditionOf(plan_, type, field);
    }

    Json told() { return plan::contract::toJson(plan::moverSettings(spec_, observe())); }

    api::ScalableApp spec_;
    plan::Plan plan_;
    std::map<std::string, Json> objects_;
    Json mover_;  // its tag, to which it adds what it repeats of its settings
    std::set<std::string> down_;

    plan::Observed observe() {
        plan::Observed seen{.children = {},
                            .now = base::WallTime(std::chrono::seconds(1'800'000'000))};
        for (auto [key, object] : objects_) {
            if (key.starts_with("StatefulSet/shop-pg") && !down_.contains(key.substr(12))) {
                object["status"] = {{"replicas", 1}, {"readyReplicas", 1}, {"updatedReplicas", 1}};
                seen.children.push_back(primaryOf(object));
            }
            seen.children.push_back(std::move(object));
        }
        const auto settings = spec_.database->sharding
                                  ? plan::contract::toJson(plan::moverSettings(spec_, seen))
                                  : Json();
        for (const auto& child : seen.children) {
            const auto pod = textAt(child, "/metadata/name");
            Json member{{"name", pod}, {"role", "leader"}, {"state", "running"}, {"timeline", 1}};
            if (pod == "shop-pg-0" && !mover_.is_null()) {
                member["tags"]["shards"] = {{"id", settings["id"]}, {"held", settings["hold"]}};
                member["tags"]["shards"].update(mover_);
            }
            seen.answers["database/" + pod + "/cluster"] = {
                200, base::dumpJson({{"members", Json::array({member})}})};
        }
        return seen;
    }

    static Json primaryOf(const Json& set) {
        Json out{{"kind", "Pod"}, {"metadata", set["spec"]["template"]["metadata"]}};
        out["metadata"]["name"] = textAt(set, "/metadata/name") + "-0";
        out["metadata"]["ownerReferences"] =
            Json::array({{{"uid", set["metadata"]["uid"]}, {"controller", true}}});
        out["status"] = {{"phase", "Running"},
                         {"podIP", "10.0.0.1"},
                         {"conditions", Json::array({{{"type", "Ready"}, {"status", "True"}}})}};
        return out;
    }
};

Json placedOn(const std::vector<int>& clusters) {
    return {{"shards", clusters}, {"routed", clusters.size()}, {"split", true}};
}

TEST_F(Sharded, ARunningApplicationGetsTheVariablesOnceThePoolersHaveTheNames) {
    ask(R"("locale":"C")");
    settle();
    ask(R"("sharding":{"logicalShards":4,"clusters":2})");
    settle();
    EXPECT_THAT(named("StatefulSet"), ElementsAre("shop-pg", "shop-pg-s1"));
    EXPECT_EQ(variable("Deployment/shop-web", "DATABASE_SHARD_URL"), "");
    EXPECT_EQ(said("ShardsReady"), "CreatingShards");
    EXPECT_THAT(told()["target"], IsEmpty());

    mover_ = {{"shards", {-1, -1, -1, -1}}, {"routed", 4}};
    settle();
    EXPECT_EQ(
        variable("Deployment/shop-web", "DATABASE_SHARD_URL"),
        "postgresql://$(DATABASE_SHARD_USERNAME):$(DATABASE_SHARD_PASSWORD)@shop-pooler.ns.svc:"
        "5432/shard_{shard}");
    EXPECT_EQ(said("ShardsReady") + " " + said("ShardsPlaced"), "Serving AwaitingSplit");
    EXPECT_EQ(base::at(plan_.status, "/sharding/holdsData"), nullptr);
    EXPECT_EQ(told()["accepting"], Json::array({0, 1}));
}

TEST_F(Sharded, NoSelectorOfOneClusterTakesTheMembersOfAnother) {
    ask(R"("backup":{},"sharding":{"logicalShards":4,"clusters":3})");
    settle();
    std::set<Json> selectors;
    for (const auto& name : named("StatefulSet")) {
        const auto& selector = objects_["StatefulSet/" + name]["spec"]["selector"]["matchLabels"];
        for (const auto& other : named("StatefulSet")) {
            const auto& labels =
                objects_["StatefulSet/" + other]["spec"]["template"]["metadata"]["labels"];
            Json merged = labels;
            merged.update(selector);
            EXPECT_EQ(merged == labels, name == other) << name << " and " << other;
        }
        selectors.insert(selector);
    }
    EXPECT_EQ(selectors.size(), 6U);
    mover_ = placedOn({0, 0, 0, 0});
    settle();
    EXPECT_THAT(told()["accepting"], IsEmpty()) << "none has a backup";
    EXPECT_EQ(said("ShardsPlaced"), "WaitingForCluster");
}

TEST_F(Sharded, AMetricHasTheClusterOfEachShard) {
    ask(R"("sharding":{"logicalShards":2,"clusters":2})");
    mover_ = placedOn({0, 1});
    settle();
    const auto metrics = plan::shardingTier().statusMetrics;
    const auto found = std::ranges::find_if(metrics, [](const plan::StatusMetric& one) {
        return std::string(one.name) == "scalableapp_shard_cluster";
    });
    ASSERT_NE(found, metrics.end());
    EXPECT_THAT(found->values(statusOf(plan_)),
                ElementsAre(testing::Pair("shard_0", 0), testing::Pair("shard_1", 1)));
}

TEST_F(Sharded, ALostClusterNamesItsShards) {
    ask(R"("sharding":{"logicalShards":4,"clusters":2})");
    mover_ = placedOn({0, 0, 1, 1});
    settle();
    EXPECT_EQ(said("ShardsPlaced"), "Placed");
    down_ = {"shop-pg-s1"};
    settle();
    EXPECT_EQ(said("DatabaseReady", "status") + said("ShardsReady", "status"), "TrueFalse");
    EXPECT_THAT(said("ShardsReady", "message"), HasSubstr("no writes to shard_2, shard_3"));
    down_ = {"shop-pg"};
    settle();
    EXPECT_THAT(said("ShardsReady", "message"), HasSubstr("no writes to shard_0, shard_1"));
}

TEST_F(Sharded, AClusterIsRemovedOnlyWhenTheMoverSaysThatItIsEmpty) {
    ask(R"("sharding":{"logicalShards":4,"clusters":2})");
    mover_ = placedOn({0, 0, 1, 1});
    settle();
    ask(R"("sharding":{"logicalShards":4,"clusters":1})");
    spec_.remember(Json::object());  // as after a restore of the resource
    settle();
    EXPECT_EQ(told()["target"]["shard_3"], 0);
    mover_ = placedOn({0, 0, 0, 0});
    settle();
    EXPECT_THAT(named("StatefulSet"), ElementsAre("shop-pg", "shop-pg-s1")) << "it has old copies";
    mover_.update({{"empty", {1}}, {"id", "of earlier settings"}});
    settle();
    EXPECT_THAT(named("StatefulSet"), ElementsAre("shop-pg", "shop-pg-s1"));
    mover_.erase("id");
    settle();
    EXPECT_THAT(named("StatefulSet"), ElementsAre("shop-pg"));
}

TEST_F(Sharded, ARestoreTakesTheClustersOfItsMoment) {
    ask(R"("restore":{"from":{"application":"old"}},"sharding":{"logicalShards":2,"clusters":2})");
    settle();
    EXPECT_THAT(named("StatefulSet"), ElementsAre("shop-pg"));
    mover_ = placedOn({0, 2});
    settle();
    mover_ = placedOn({0, 1});
    settle();
    EXPECT_THAT(base::dumpJson(objects_.at("StatefulSet/shop-pg-s2")),
                HasSubstr("old-backup2.ns.svc"));
    EXPECT_THAT(base::dumpJson(objects_.at("StatefulSet/shop-pg-s1")),
                testing::Not(HasSubstr("old-backup")));
}

TEST_F(Sharded, AMigrationWaitsForTheMoveAndResumesAtTheShardThatFailed) {
    ask(R"("sharding":{"logicalShards":6,"clusters":2})", R"({"migration":{"command":["up"]}})");
    mover_ = placedOn({-1, 0, 0, 1, 1, 1});
    mover_["held"] = "";
    settle();
    EXPECT_THAT(named("Job"), IsEmpty());
    mover_.erase("held");
    settle();
    const auto first = named("Job");
    ASSERT_EQ(first.size(), 4U);
    EXPECT_THAT(variable("Job/" + first[2], "DATABASE_URL"),
                HasSubstr("@shop-pg-s1-rw.ns.svc:5432/shard_3"));
    EXPECT_EQ(variable("Job/" + first[2], "DATABASE_SHARD"), "3");

    for (const auto& job : first) {
        endJob(job, job == first[2] ? "Failed" : "Complete");
    }
    settle();
    EXPECT_EQ(named("Job"), first);
    EXPECT_EQ(textAt(plan_.status, "/migration/shards"), "3/5");
    EXPECT_THAT(said("Migrated", "message"), HasSubstr("shard_3"));
    EXPECT_THAT(said("Migrated", "message"), HasSubstr("kubectl delete job -n ns " + first[2]));

    objects_.erase("Job/" + first[2]);
    for (const size_t count : {5U, 6U}) {
        settle();
        ASSERT_EQ(named("Job").size(), count);
        EXPECT_FALSE(objects_.contains("Deployment/shop-web"));
        for (const auto& job : named("Job")) {
            endJob(job, "Complete");
        }
    }
    settle();
    EXPECT_THAT(named("Job"), ElementsAre(HasSubstr("shop-migration-")));
    EXPECT_TRUE(objects_.contains("Deployment/shop-web"));
    EXPECT_EQ(told()["hold"], "");
}

TEST_F(Sharded, AFailedMigrationHasAHoldOfItsOwnWhichAFurtherAttemptWaitsToEnd) {
    ask(R"("sharding":{"logicalShards":2,"clusters":1})", R"({"migration":{"command":["up"]}})");
    mover_ = placedOn({0, 0});
    settle();
    const auto jobs = named("Job");
    ASSERT_EQ(jobs.size(), 2U);
    endJob(jobs[0], "Failed");
    settle();
    EXPECT_THAT(textAt(told(), "/hold"), testing::StartsWith("shop-migration-"))
        << "one still runs";
    endJob(jobs[1], "Complete");
    settle();
    EXPECT_EQ(told()["hold"], "the failed migration");

    mover_["held"] = "the failed migration";
    objects_.erase("Job/" + jobs[0]);
    settle();
    EXPECT_THAT(named("Job"), ElementsAre(jobs[1]));
    mover_.erase("held");
    settle();
    EXPECT_EQ(named("Job"), jobs);
}

TEST_F(Sharded, AMigrationWaitsForASplitUnlessThatIsPausedOrNeedsIt) {
    const std::string migrated = R"({"migration":{"command":["up"]}})";
    ask(R"("sharding":{"logicalShards":2,"clusters":1})", migrated);
    mover_ = placedOn({0, -1});
    mover_["splitFirst"] = true;
    settle();
    EXPECT_THAT(named("Job"), IsEmpty());
    EXPECT_EQ(told()["hold"], "");
    EXPECT_EQ(said("Migrated"), "WaitingForSplit");

    ask(R"("sharding":{"logicalShards":2,"clusters":1,"paused":true})", migrated);
    settle();
    ASSERT_THAT(named("Job"), ElementsAre(HasSubstr("shop-shard-0")));
    ask(R"("sharding":{"logicalShards":2,"clusters":1})", migrated);
    settle();
    EXPECT_NE(told()["hold"], "") << "a migration that runs is not overtaken";

    mover_.erase("splitFirst");
    endJob(named("Job").front(), "Failed");
    settle();
    EXPECT_EQ(told()["hold"], "") << "a failed migration does not hold up the split";
}

TEST_F(Sharded, TheSchemaCountsAsCheckedOnceTheMoverHasAnsweredAfterTheMigration) {
    ask(R"("sharding":{"logicalShards":2,"clusters":1,"tables":[{"name":"a","key":"id"}]})",
        R"({"migration":{"command":["up"],"shards":"Once"}})");
    mover_ = placedOn({0, 0});
    EXPECT_TRUE(settle().status["sharding"].contains("checking"));
    EXPECT_EQ(told()["migrationIsDue"], true);

    mover_["id"] = told()["id"];
    ASSERT_THAT(named("Job"), testing::SizeIs(1));
    endJob(named("Job").front(), "Complete");
    EXPECT_TRUE(settle().status["sharding"].contains("checking"));
    EXPECT_FALSE(told().contains("migrationIsDue"));
    mover_.erase("id");
    EXPECT_FALSE(settle().status["sharding"].contains("checking"));
}

TEST_F(Sharded, TheStatusHasTheLagOfCopiedTables) {
    ask(R"("sharding":{"logicalShards":2,"clusters":1,"copiedTables":["plans"]})");
    mover_ = placedOn({0, 0});
    EXPECT_FALSE(base::intAt(settle().status, "/sharding/copiedTablesLagSeconds").has_value());
    mover_["sharedLagSeconds"] = 15;
    EXPECT_EQ(base::intAt(settle().status, "/sharding/copiedTablesLagSeconds"), 15);
}

TEST_F(Sharded, AMoveThatChangesTypesRollsTheApplicationOnce) {
    ask(R"("sharding":{"logicalShards":2,"clusters":1})");
    mover_ = placedOn({0, 0});
    EXPECT_THAT(settle().patches, IsEmpty());
    mover_["typeChanges"] = 2;
    mover_["findings"] = Json::array({{{"reason", "SchemasDiffer"}, {"message", "shard_1 lacks"}}});
    ASSERT_EQ(settle().patches.size(), 1U);
    EXPECT_EQ(textAt(plan_.status, "/warnings/0/reason"), "SchemasDiffer");
    auto& web = objects_.at("Deployment/" + plan_.patches[0].name);
    web = web.patch(plan_.patches[0].operations);
    mover_["typeChanges"] = 1;
    EXPECT_THAT(plan::planApp(spec_, observe()).patches, IsEmpty()) << "a cluster is down";
}

TEST_F(Sharded, AMigrationThatRunsOnceHasEveryDirectUrl) {
    ask(R"("sharding":{"logicalShards":2,"clusters":2})",
        R"({"migration":{"command":["up"],"shards":"Once"}})");
    mover_ = placedOn({-1, 1});
    settle();
    ASSERT_EQ(named("Job").size(), 1U);
    const auto job = "Job/" + named("Job").front();
    EXPECT_THAT(variable(job, "DATABASE_SHARD_0_URL"), HasSubstr("@shop-pg-rw.ns.svc:5432/app"));
    EXPECT_THAT(variable(job, "DATABASE_SHARD_1_URL"),
                HasSubstr("$(DATABASE_DIRECT_PASSWORD)@shop-pg-s1-rw.ns.svc:5432/shard_1"));
    EXPECT_EQ(variable(job, "DATABASE_DIRECT_PASSWORD"), "shop-database");
}

TEST_F(Sharded, ADatabaseMovesOnlyWhenNoPodConnectsToItDirectly) {
    ask(R"("databases":[{"name":"billing","cluster":1}],"sharding":{"logicalShards":2,"clusters":2})");
    mover_ = placedOn({0, 1});
    settle();
    EXPECT_EQ(variable("Deployment/shop-web", "DATABASE_BILLING_URL"), "shop-database-billing");
    objects_["Pod/old"] = objects_["Deployment/shop-web"]["spec"]["template"];
    objects_["Pod/old"].update({{"kind", "Pod"}, {"status", {{"phase", "Running"}}}});
    mover_.update({{"databases", {{"billing", 0}}}, {"routed", 3}});
    settle();
    EXPECT_EQ(variable("Deployment/shop-web", "DATABASE_BILLING_URL"),
              "postgresql://billing:$(DATABASE_BILLING_PASSWORD)@shop-pooler.ns.svc:5432/billing");
    EXPECT_EQ(told()["target"]["billing"], 0);
    objects_.erase("Pod/old");
    EXPECT_EQ(told()["target"]["billing"], 1);
}

TEST_F(Sharded, NamesTheConnectionsThatManyShardsNeed) {
    ask(R"("sharding":{"logicalShards":48,"clusters":2})");
    mover_ = placedOn(std::vector<int>(48, -1));
    settle();
    EXPECT_THAT(said("Ready", "message"), HasSubstr("`database.parameters` to at least 146"));
}

}  // namespace
