// An application that is restored or created again has its children and no status. For each
// feature: nothing is removed, and no binding changes.
#include "plan/database/lost_status.h"

#include <gmock/gmock.h>

#include "plan/database/members.h"
#include "plan/release/migrated.h"

namespace database_test {
namespace {

using base::Json;

TEST_F(LostStatus, ADatabaseWithItsLoginsBackupsAndOrigin) {
    run(R"({"replicas": 0, "backup": {}, "tls": {"required": true}, "databases": [{"name": "billing"}],
            "roles": [{"name": "report", "access": "ReadOnly"}],
            "restore": {"from": {"application": "old"}}})");
    ASSERT_TRUE(has("CronJob/shop-backup"));
    expectNoChange();
}

TEST_F(LostStatus, CacheQueueWorkersJobsAndProxies) {
    run("", R"({"cache": {"purpose": "CacheAndSession"}, "queue": {"queues": [{"name": "orders"}]},
                "workers": [{"name": "w", "queue": "orders"}],
                "jobs": [{"name": "j", "schedule": "@daily", "command": ["j"]}],
                "loadBalancer": {"algorithm": "RoundRobin"},
                "cdn": {"paths": [{"match": "/*", "ttlSeconds": 60}]}})");
    ASSERT_TRUE(has("StatefulSet/shop-sessions") && has("Deployment/shop-worker-w"));
    const auto epoch = app_.status.cdn->epoch;
    ASSERT_NE(epoch, "");
    expectNoChange();
    EXPECT_EQ(app_.status.cdn->epoch, epoch);
}

TEST_F(LostStatus, AReleaseKeepsWaitingForItsMigration) {
    run(R"({"replicas": 0})", R"({"migration": {"command": ["m"]}})");
    endJob(jobNamed("shop-migration"), "Complete");
    ASSERT_TRUE(has("Deployment/shop-web"));
    expectNoChange();
    app_.web.image = "shop:2";
    settle();
    expectNoChange();
    endJob("Job/" + plan::migrationName(app_), "Failed");
    expectNoChange();
}

// The operator never changes a Secret, but one that it creates has the password before `rotate`.
TEST_F(LostStatus, NoRotatedLoginIsCreatedAgain) {
    run(R"({"replicas": 0, "pooler": {}})",
        R"({"cache": {}, "queue": {"queues": [{"name": "q"}]}})");
    loseStatus();
    EXPECT_THAT(reconcile().secrets, testing::IsEmpty());
}

TEST_F(LostStatus, AnImportKeepsItsBindingBeforeAndAfterTheCutover) {
    for (const std::string more : {"", R"(, "pooler": {}, "tls": {})"}) {
        for (const std::string step : {"Following", "Done"}) {
            tags_["import"] = {{"step", step}};
            run(R"({"replicas": 0, "import": {"secretName": "rds"})" + more + "}");
            ASSERT_EQ(variable("DATABASE_URL") == "rds", step != "Done");
            expectNoChange();
        }
    }
}

TEST_F(LostStatus, APoolerIsBoundOnlyIfItWasBefore) {
    run(R"({"replicas": 0})");
    down_ = {"shop-pooler"};
    run(R"({"replicas": 0, "pooler": {}})");
    ASSERT_EQ(variable("DATABASE_URL"), "shop-database");
    expectNoChange();
    down_.clear();
    settle();
    ASSERT_EQ(variable("DATABASE_URL"), "shop-pooler");
    down_ = {"shop-pooler"};
    expectNoChange();
}

TEST_F(LostStatus, ShardsAreBoundOnlyIfTheyWereBefore) {
    run(R"({"replicas": 0})");
    run(R"({"replicas": 0, "backup": {}, "sharding": {"logicalShards": 2, "clusters": 2}})");
    ASSERT_EQ(variable("DATABASE_SHARDS"), "");
    expectNoChange();
    tags_["shards"] = {{"shards", {0, 1}}, {"routed", 2}};
    settle();
    ASSERT_EQ(variable("DATABASE_SHARDS"), "2");
    expectNoChange();
}

TEST_F(LostStatus, ADatabaseOnAnotherClusterStaysBehindThePooler) {
    tags_["shards"] = {{"shards", {0, 0}}, {"databases", {{"billing", 1}}}, {"routed", 3}};
    run(R"({"replicas": 0, "databases": [{"name": "billing", "cluster": 1}],
            "sharding": {"logicalShards": 2, "clusters": 2}})");
    ASSERT_THAT(variable("DATABASE_BILLING_URL"), testing::HasSubstr("@shop-pooler"));
    expectNoChange();
    tags_["shards"]["routed"] = 0;  // a pooler is starting
    expectNoChange();
}

TEST_F(LostStatus, NoShardIsMigratedTwice) {
    tags_["shards"] = {{"shards", {0, 1}}, {"routed", 2}};
    run(R"({"replicas": 0, "sharding": {"logicalShards": 2, "clusters": 2}})",
        R"({"migration": {"command": ["m"]}})");
    endJob(jobNamed("shop-shard-0"), "Complete");
    endJob(jobNamed("shop-shard-1"), "Failed");
    expectNoChange();
}

TEST_F(LostStatus, MembersThatAreDownKeepTheirTemplate) {
    run(R"({"replicas": 0})");
    run(R"({"replicas": 0, "parameters": [{"name": "work_mem", "value": "8MB"}]})");
    expectNoChange();
}

TEST_F(LostStatus, MembersDoNotGetTheNewImageBeforeTheUpgrade) {
    tags_["major"] = 15;
    run(R"({"replicas": 0, "backup": {}, "image": "postgres:15"})");
    run(R"({"replicas": 0, "backup": {}, "image": "postgres:17", "upgradeTo": 17})");
    ASSERT_EQ(jobNamed("shop-upgrade"), "") << "it waits for a backup";
    expectNoChange();
}

TEST_F(LostStatus, AClusterThatIsDownDoesNotCountAsEmpty) {
    tags_["shards"] = {{"shards", {0, 0}}, {"routed", 2}, {"oldCopies", true}};
    run(R"({"replicas": 0, "sharding": {"logicalShards": 2, "clusters": 2}})");
    run(R"({"replicas": 0, "sharding": {"logicalShards": 2, "clusters": 1}})");
    down_ = {"shop-pg-s1"};
    ASSERT_TRUE(has("StatefulSet/shop-pg-s1"));
    expectNoChange();
}

TEST_F(LostStatus, AnUpgradeGoesOnFromItsJob) {
    tags_["major"] = 15;
    run(R"({"replicas": 0, "backup": {}, "image": "postgres:15"})");
    pretendBackup(app_.status.backup);
    run(R"({"replicas": 0, "backup": {}, "image": "postgres:17", "upgradeTo": 17})");
    const auto check = jobNamed("shop-upgrade-check");
    ASSERT_NE(check, "");
    expectNoChange();
    endJob(check, "Complete");
    const auto members = [&] {
        const auto& spec = objects_.at("StatefulSet/shop-pg").at("spec");
        return spec.at("replicas").dump() + " of " +
               base::textAt(spec, "/template/spec/containers/0/image");
    };
    ASSERT_EQ(members(), "0 of postgres:15");
    expectNoChange();
    tags_["major"] = 17;
    endJob("Job/shop-upgrade" + check.substr(check.rfind('-')), "Complete");
    EXPECT_EQ(members(), "1 of postgres:17");
}

std::string inWest(const std::string& primary, const std::string& more) {
    return R"({"loadBalancer": {"algorithm": "RoundRobin"}, )" + more +
           R"(, "geo": {"region": "west", "primary": {"region": ")" + primary + R"("}, "regions": [
           {"name": "east", "database": "db.east:5432", "web": "https://east.example"},
           {"name": "west", "database": "db.west:5432", "web": "https://west.example"}]}})";
}

TEST_F(LostStatus, OnlyTheRegionThatWritesRunsWorkersWhateverItsManifestSays) {
    for (const bool writes : {false, true}) {
        for (const char* primary : {"east", "west"}) {
            tags_["region"] = {{"writable", writes}, {"term", 2}};
            run(R"({"replicas": 0, "backup": {}})", inWest(primary, R"("workers": [{"name": "w"}],
                "jobs": [{"name": "j", "schedule": "@daily", "command": ["j"]}])"));
            ASSERT_EQ(has("Deployment/shop-worker-w"), writes);
            expectNoChange();
        }
    }
}

TEST_F(LostStatus, AMigrationThatCameFromTheOtherRegionDoesNotRunAgain) {
    tags_["region"] = {{"writable", false}, {"term", 1}};
    run(R"({"replicas": 0, "backup": {}})", inWest("east", R"("migration": {"command": ["m"]})"));
    tags_["region"] = {{"writable", true}, {"term", 2}, {"release", plan::migrationName(app_)}};
    settle();
    ASSERT_TRUE(has("Deployment/shop-web"));
    expectNoChange();
}

TEST_F(LostStatus, TheRunOfARemovedJobMayFinish) {
    run("", R"({"jobs": [{"name": "j", "schedule": "@daily", "command": ["j"]}]})");
    Json started = objects_.at("CronJob/shop-job-j")["spec"]["jobTemplate"];
    started["kind"] = "Job";
    started["metadata"]["name"] = "shop-job-j-1";
    objects_["Job/shop-job-j-1"] = started;
    run("");
    ASSERT_TRUE(has("CronJob/shop-job-j"));
    expectNoChange();
}

}  // namespace
}  // namespace database_test
