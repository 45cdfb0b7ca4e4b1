// Each pair of upgrade, split, move, import, restore, handover and migration.
#include <gmock/gmock.h>

#include "plan/database/import.h"
#include "plan/database/lost_status.h"
#include "plan/database/members.h"
#include "plan/database/regions/settings.h"
#include "plan/database/sharding/mover.h"
#include "plan/release/migrated.h"

namespace database_test {
namespace {

using base::Json;
using base::textAt;
using testing::HasSubstr;

constexpr const char* kOneCluster = R"("sharding": {"logicalShards": 2, "clusters": 1})";
constexpr const char* kImporting = R"("import": {"secretName": "source"})";
constexpr const char* kRestoring = R"("restore": {"from": {"application": "old"}})";
constexpr const char* kUpgradeTo = R"("image": "postgres:17", "upgradeTo": 17)";
constexpr const char* kMigrates = R"("migration": {"command": ["m"]})";

std::string handingOver(int term) {
    return R"("loadBalancer": {"algorithm": "RoundRobin"}, "geo": {"region": "east", "primary": {"region": ")" +
           std::string(term == 1 ? "east" : "west") + R"(", "term": )" + std::to_string(term) +
           R"(}, "regions": [
        {"name": "east", "database": "db.east:5432", "web": "https://east.example"},
        {"name": "west", "database": "db.west:5432", "web": "https://west.example"}]})";
}

Json objectOf(std::initializer_list<std::string> fields) {
    Json out = Json::object();
    for (const auto& field : fields) {
        out.update(base::parseJson("{" + field + "}").value());
    }
    return out;
}

// A database of PostgreSQL 15 that has a backup.
class Overlap : public LostStatus {
  protected:
    Overlap() { tags_["major"] = 15; }

    void ask(std::initializer_list<std::string> database,
             std::initializer_list<std::string> spec = {}) {
        Json fields = objectOf({R"("replicas": 0, "backup": {}, "image": "postgres:15")"});
        fields.update(objectOf(database));
        run(fields.dump(), objectOf(spec).dump());
        advance();
    }

    void advance() {
        for (int i = 0; i < 6; ++i) {
            pretendBackup(app_.status.backup);
            reconcile();
        }
    }

    // `shard_0` has left `app` in a split.
    void moverSays(bool splits, bool moves) {
        tags_["shards"] = {{"shards", {0, splits ? -1 : 0}}, {"routed", 2}, {"split", true}};
        if (moves) {
            tags_["shards"]["move"] = {{"name", "shard_1"}, {"to", 0}, {"step", "Copying"}};
        }
    }

    void regionSays(const std::string& state) {
        tags_["region"] = {{"state", state}, {"writable", true}, {"inSync", true}, {"term", 1}};
    }

    void requestCutover(const std::string& request) {
        annotations_["StatefulSet/shop-pg"] = {{plan::kImportRequest, request}};
        advance();
    }

    // "Kind Step"; empty: there is none.
    std::string operationOf(const std::string& set, const char* field = nullptr) const {
        const Json status = api::toJson(app_.status);
        for (const auto& item : base::arrayAt(status, "/operations")) {
            if (textAt(item, "/set") == set) {
                return field == nullptr ? textAt(item, "/kind") + " " + textAt(item, "/step")
                                        : textAt(item, field);
            }
        }
        return "";
    }

    std::string databaseMessage() const {
        return api::findCondition(app_.status.conditions, "DatabaseReady")->message;
    }
    std::string hold() const { return plan::moverSettings(app_, observe()).hold; }
    bool upgrades() const { return operationOf("shop-pg").starts_with("MajorUpgrade"); }
    bool migrates() const {
        return !jobNamed("shop-migration").empty() || !jobNamed("shop-shard").empty();
    }
};

TEST_F(Overlap, TheSpecCannotCombineThese) {
    const std::string second = handingOver(1);
    for (const auto& [database, spec] :
         std::vector<std::pair<Json, std::string>>{{objectOf({kImporting, kOneCluster}), ""},
                                                   {objectOf({kImporting, kRestoring}), ""},
                                                   {objectOf({kImporting}), second},
                                                   {objectOf({kRestoring}), second}}) {
        Json object{{"apiVersion", api::kApiVersion},
                    {"kind", api::kKind},
                    {"metadata", {{"name", "shop"}}},
                    {"spec", objectOf({spec, R"("web": {"image": "shop:1"}, "database": {})"})}};
        ASSERT_TRUE(api::parseScalableApp(object).ok());
        object["spec"]["database"] = database;
        const auto parsed = api::parseScalableApp(object);
        ASSERT_FALSE(parsed.ok()) << database;
        EXPECT_THAT(parsed.error().message, HasSubstr("remove")) << database;
    }
}

TEST_F(Overlap, AnUpgradeWaitsForASplitAndForEachMove) {
    moverSays(true, true);
    ask({kOneCluster});
    EXPECT_EQ(operationOf("shop-pg/split"), "Split Copying");
    ask({kOneCluster, kUpgradeTo});
    EXPECT_FALSE(upgrades());
    moverSays(true, false);
    advance();
    EXPECT_FALSE(upgrades()) << "between two shards";
    EXPECT_THAT(databaseMessage(), HasSubstr("waiting for the split"));
    EXPECT_EQ(hold(), "");
    moverSays(false, true);
    advance();
    EXPECT_FALSE(upgrades());
    EXPECT_EQ(operationOf("shop-pg/split"), "");
    EXPECT_EQ(operationOf("shop-pg/move", "/message"), "shard_1 moves to cluster 0");
    moverSays(false, false);
    advance();
    EXPECT_TRUE(upgrades());
    EXPECT_EQ(operationOf("shop-pg/move"), "");
}

TEST_F(Overlap, ShardsReturnBeforeAnUpgradeAlsoWhenAReleaseWaitsForIt) {
    tags_["shards"] = {{"shards", {0, 1}}, {"routed", 2}};
    ask({R"("sharding": {"logicalShards": 2, "clusters": 2})"});
    ask({kOneCluster, kUpgradeTo}, {kMigrates});
    EXPECT_THAT(databaseMessage(), HasSubstr("waiting for the move of shard_1"));
    EXPECT_EQ(jobNamed("shop-upgrade"), "");
    EXPECT_FALSE(migrates());
    EXPECT_EQ(hold(), "") << "each of the three would wait for another";
}

TEST_F(Overlap, ASplitOrAMoveWaitsForAnUpgradeAndOneThatWasFasterEndsFirst) {
    moverSays(false, false);
    ask({kOneCluster});
    ask({kOneCluster, kUpgradeTo});
    ASSERT_TRUE(upgrades());
    EXPECT_EQ(hold(), "the major upgrade");
    moverSays(false, true);
    endJob(jobNamed("shop-upgrade-check"), "Complete");
    EXPECT_EQ(operationOf("shop-pg", "/message"), "waiting until no shard moves");
    moverSays(false, false);
    advance();
    EXPECT_EQ(operationOf("shop-pg"), "MajorUpgrade Upgrading");
}

TEST_F(Overlap, AnUpgradeIsRefusedDuringAnImport) {
    tags_["import"] = {{"step", "Following"}};
    ask({kImporting});
    ask({kImporting, kUpgradeTo});
    EXPECT_FALSE(upgrades());
    auto status = api::toJson(app_.status);
    status.erase("conditions");
    EXPECT_THAT(status.dump(), HasSubstr("cut over first"));
}

TEST_F(Overlap, AnUpgradeAndAMigrationWaitForEachOtherOnlyWhileOneRuns) {
    ask({}, {kMigrates});
    ASSERT_TRUE(migrates());
    ask({kUpgradeTo}, {kMigrates});
    EXPECT_FALSE(upgrades());
    EXPECT_THAT(databaseMessage(), HasSubstr("waiting for the migration shop-migration-"));
    endJob(jobNamed("shop-migration"), "Complete");
    advance();
    ASSERT_TRUE(upgrades());
    app_.web.image = "shop:2";
    advance();
    EXPECT_FALSE(has("Job/" + plan::migrationName(app_)));
}

TEST_F(Overlap, NothingBeginsDuringARestore) {
    down_ = {"shop-pg"};
    ask({kRestoring, kOneCluster, kUpgradeTo}, {kMigrates});
    EXPECT_EQ(operationOf("shop-pg/restore"), "Restore Restoring");
    EXPECT_FALSE(upgrades());
    EXPECT_FALSE(migrates());
    ask({kRestoring, kOneCluster});
    EXPECT_EQ(hold(), "the restore");
    down_.clear();
    advance();
    EXPECT_EQ(operationOf("shop-pg/restore"), "");
    EXPECT_EQ(hold(), "");
}

TEST_F(Overlap, AMigrationWaitsForTheShardThatMovesAndHoldsTheNext) {
    for (const bool splits : {true, false}) {
        objects_.clear();
        moverSays(splits, true);
        ask({kOneCluster});
        ask({kOneCluster}, {kMigrates});
        EXPECT_FALSE(migrates());
        moverSays(splits, false);
        advance();
        EXPECT_TRUE(migrates());
        EXPECT_EQ(hold(), plan::migrationName(app_));
    }
}

TEST_F(Overlap, AMigrationRunsDuringAnImportButNotDuringItsCutover) {
    tags_["import"] = {{"step", "Following"}};
    ask({kImporting}, {kMigrates});
    ASSERT_TRUE(migrates());
    requestCutover("Cutover 1");
    EXPECT_EQ(operationOf("shop-pg"), "Cutover Failed");
    EXPECT_THAT(operationOf("shop-pg", "/message"), HasSubstr("is running: try again"));
    endJob(jobNamed("shop-migration"), "Complete");
    requestCutover("Cutover 2");
    app_.web.image = "shop:2";
    advance();
    EXPECT_EQ(operationOf("shop-pg"), "Cutover Requested");
    EXPECT_FALSE(has("Job/" + plan::migrationName(app_)));
    tags_["import"] = {{"step", "Done"}, {"request", "Cutover 2"}};
    advance();
    EXPECT_THAT(objects_.at("Job/" + plan::migrationName(app_)).dump(),
                testing::Not(HasSubstr("\"source\"")));
}

TEST_F(Overlap, ACutoverIsRefusedWhileAReleaseIsHeld) {
    tags_["import"] = {{"step", "Following"}};
    ask({kImporting});
    ask({kImporting}, {kMigrates});
    endJob(jobNamed("shop-migration"), "Failed");
    requestCutover("Cutover 1");
    EXPECT_EQ(operationOf("shop-pg"), "Cutover Failed");
    EXPECT_THAT(operationOf("shop-pg", "/message"), HasSubstr("keeps the pods on the source"));
    ask({kImporting});
    requestCutover("Cutover 2");
    EXPECT_EQ(operationOf("shop-pg"), "Cutover Requested");
}

TEST_F(Overlap, AHandoverWaitsForAMigrationAndNoOtherStarts) {
    regionSays("Primary");
    ask({}, {kMigrates, handingOver(1)});
    ASSERT_TRUE(migrates());
    ask({}, {kMigrates, handingOver(2)});
    EXPECT_EQ(operationOf("shop-pg/handover"), "Handover Draining");
    EXPECT_FALSE(plan::regionSettings(app_, observe()).drained);
    endJob(jobNamed("shop-migration"), "Complete");
    EXPECT_TRUE(plan::regionSettings(app_, observe()).drained);
    app_.web.image = "shop:2";
    regionSays("HandingOver");
    advance();
    EXPECT_EQ(operationOf("shop-pg/handover"), "Handover HandingOver");
    EXPECT_FALSE(has("Job/" + plan::migrationName(app_)));
}

}  // namespace
}  // namespace database_test
