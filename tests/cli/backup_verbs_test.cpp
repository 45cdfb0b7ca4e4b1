#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/check/production_checks.h"
#include "cli/database/backup_commands.h"
#include "cli/database/restore_command.h"
#include "cli/database/restored_volumes.h"
#include "cli/database/swap_manifest.h"

namespace {

using base::Json;
using testing::HasSubstr;

constexpr const char* kBackedUpApp =
    R"({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
  "metadata": {"name": "shop", "namespace": "ns", "uid": "u"},
  "spec": {"web": {"image": "shop:1"}, "jobs": [{"name": "mail", "schedule": "@daily", "command": ["mail"]}],
           "database": {"backup": {"encryptionSecretName": "phrase", "s3": {"bucket": "b", "path": "p"}}}},
  "status": {"backup": {"earliest": "2027-01-01T00:00:00Z",
                        "gaps": [{"from": "2027-01-02T00:00:00Z", "to": "2027-01-03T00:00:00Z", "missing": "0001"}]}}})";

base::Result<Json> manifestAt(const std::string& time, const std::string& name = "") {
    const Json object = *base::parseJson(kBackedUpApp);
    return cli::restoreManifest(object, *api::parseScalableApp(object, api::UnknownFields::Ignore),
                                {.name = "shop", .file = "", .time = time, .newName = name});
}

TEST(Restore, TheNewApplicationRunsNothingOfTheOldOne) {
    const auto manifest = manifestAt("2027-01-03T02:00:00+01:00");
    ASSERT_TRUE(manifest.ok()) << manifest.error().message;
    EXPECT_EQ(base::textAt(*manifest, "/metadata/name"), "shop-restored");
    EXPECT_EQ(base::textAt(*manifest, "/spec/database/restore/from/s3/path"), "p/ns/shop/u");
    EXPECT_EQ(base::intAt(*manifest, "/spec/web/replicas"), 0);
    EXPECT_EQ(base::at(*manifest, "/spec/jobs"), nullptr);
}

TEST(Restore, TheSwapLeadsEveryGeneratedNameToTheNewApplication) {
    const Json object =
        *base::parseJson(R"json({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
      "metadata": {"name": "shop", "namespace": "ns", "uid": "u", "labels": {"team": "a", "app.kubernetes.io/managed-by": "Helm"}},
      "spec": {"management": "Observe", "database": {"pooler": {}, "backup": {}}, "cache": {}, "loadBalancer": {"exposure": "Ingress", "host": "shop.example"},
        "env": [{"name": "DB", "valueFrom": {"secretKeyRef": {"name": "shop-pooler", "key": "host"}}},
                {"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "shop-keys", "key": "key"}}},
                {"name": "SITE", "value": "https://shop.example"}, {"name": "MODULE", "value": "shop.settings"}],
        "web": {"image": "shop:1", "volumes": [{"name": "cache", "mountPath": "/c", "secret": {"secretName": "shop-cache"}}],
                "overrides": {"podTemplatePatch": "{\"spec\":{\"containers\":[{\"name\":\"web\",\"envFrom\":[{\"secretRef\":{\"name\":\"shop-database\"}}]}]}}"}},
        "jobs": [{"name": "dump", "schedule": "@daily", "command": ["pg_dump", "--host", "shop-pg-ro"]}]}})json");
    const auto app = *api::parseScalableApp(object);
    const auto restored = cli::restoreManifest(
        object, app, {.name = "shop", .file = "", .time = "", .newName = "new"});
    const auto swap = cli::swapManifest(object, app, restored.value());
    ASSERT_TRUE(swap.ok()) << swap.error().message;
    const auto at = [&](const char* pointer) { return base::textAt(*swap, pointer); };
    EXPECT_EQ(at("/spec/env/0/valueFrom/secretKeyRef/name"), "new-pooler");
    EXPECT_EQ(at("/spec/web/volumes/0/secret/secretName"), "new-cache");
    EXPECT_THAT(at("/spec/web/overrides/podTemplatePatch"), HasSubstr("new-database"));
    EXPECT_EQ(at("/spec/jobs/0/command/2"), "new-pg-ro");
    for (const char* kept : {"/spec/env/1", "/spec/env/2", "/spec/env/3", "/spec/loadBalancer"}) {
        EXPECT_EQ(*base::at(*swap, kept), *base::at(object, kept));
    }
    EXPECT_EQ(at("/spec/database/restore/from/application"), "shop");
    EXPECT_EQ(swap->at("metadata").at("labels"), (Json{{"team", "a"}}));
}

TEST(Restore, ATimeThatCannotWorkIsRefusedWithOneThatDoes) {
    EXPECT_THAT(manifestAt("2026-12-31T00:00:00Z").error().message,
                HasSubstr("use 2027-01-01T00:00:00Z or later"));
    EXPECT_THAT(manifestAt("2027-01-02T12:00:00Z").error().message,
                HasSubstr("use 2027-01-02T00:00:00Z or earlier"));
    EXPECT_THAT(manifestAt("yesterday").error().message, HasSubstr("write it as"));
    EXPECT_THAT(manifestAt("", "Not a name").error().message, HasSubstr("check --name"));
}

TEST(Restore, ADamagedBackupIsUsedOnlyOnRequest) {
    const Json object = *base::parseJson(kBackedUpApp);
    const auto manifest =
        cli::restoreManifest(object, *api::parseScalableApp(object, api::UnknownFields::Ignore),
                             {.name = "shop",
                              .file = "",
                              .time = "2027-01-02T12:00:00Z",
                              .newName = "",
                              .allowDamaged = true});
    EXPECT_EQ(base::boolAt(manifest.value(), "/spec/database/restore/allowDamaged"), true);
    EXPECT_EQ(base::at(manifestAt("").value(), "/spec/database/restore/allowDamaged"), nullptr);
    EXPECT_THAT(cli::backupListText(*base::parseJson(R"({"last": {}, "backups": [
                    {"type": "Full", "state": "Damaged", "restoresUntil": "T"}]})")),
                testing::ContainsRegex("needs --allow-damaged.*Full .damaged."));
}

TEST(Restore, VolumesAreAsLargeAsTheyHaveGrown) {
    Json object = *base::parseJson(kBackedUpApp);
    object["spec"]["bucket"] = Json::object();
    object["spec"]["database"]["storage"] = {{"sizeGiB", 10}, {"maxSizeGiB", 150}};
    const auto claim = [](const char* name, const char* size) {
        return Json{{"metadata", {{"name", name}}},
                    {"spec", {{"resources", {{"requests", {{"storage", size}}}}}}}};
    };
    const auto fitted = [&](const std::vector<Json>& claims) {
        const auto app = *api::parseScalableApp(object, api::UnknownFields::Ignore);
        auto manifest = *cli::restoreManifest(
            object, app, {.name = "shop", .file = "", .time = "", .newName = ""});
        cli::fitVolumes(app, claims, manifest);
        return *cli::swapManifest(object, app, manifest);
    };
    const Json grown =
        fitted({claim("data-shop-pg-0", "90Gi"), claim("data-shop-pg-s1-0", "180Gi"),
                claim("data-shop-bucket-0", "40Gi"), claim("data-shop-rabbitmq-0", "900Gi")});
    EXPECT_EQ(*base::at(grown, "/spec/database/storage"),
              (Json{{"sizeGiB", 180}, {"maxSizeGiB", 180}}));
    EXPECT_EQ(base::intAt(grown, "/spec/bucket/storage/sizeGiB"), 40);
    EXPECT_EQ(base::intAt(fitted({}), "/spec/database/storage/sizeGiB"), 10);
    object["status"]["backup"]["last"]["databaseBytes"] = int64_t{59} << 30;
    EXPECT_EQ(base::intAt(fitted({}), "/spec/database/storage/sizeGiB"), 90) << "without PVCs";
}

TEST(Restore, TheSwapKeepsWhatTheRestoredApplicationHas) {
    auto restored = *manifestAt("2027-01-04T00:00:00Z");
    restored["spec"]["database"]["storage"]["sizeGiB"] = 300;
    auto swap = *manifestAt("");
    EXPECT_THAT(cli::keepRestoredData(restored, swap),
                testing::ElementsAre(HasSubstr("has the data of 2027-01-04T00:00:00Z")));
    EXPECT_EQ(swap["spec"]["database"], restored["spec"]["database"]);
}

TEST(BackupList, ShowsTheRangeItsGapsAndEachBackup) {
    const auto text = cli::backupListText(
        *base::parseJson(R"({"location": "s3://b", "earliest": "A", "latest": "D",
        "gaps": [{"from": "B", "to": "C", "missing": "0001"}],
        "backups": [{"name": "1F", "type": "Full", "finishedAt": "A", "databaseBytes": 1073741824, "storedBytes": 1536}]})"));
    EXPECT_THAT(text,
                HasSubstr("from A to D\n  except after B and before C: the archive lacks 0001\n"));
    EXPECT_THAT(text, HasSubstr("Full (lacks WAL)  A         1.0 GiB   1.5 KiB"));
}

TEST(Restore, TakesATimeAsPsqlPrintsIt) {
    EXPECT_EQ(
        base::textAt(*manifestAt("2027-01-04 02:00:00.25+01"), "/spec/database/restore/targetTime"),
        "2027-01-04T02:00:00.25+01:00");
}

TEST(Restore, AMomentBeforeAMajorUpgradeGetsTheImageOfThen) {
    Json object = *base::parseJson(kBackedUpApp);
    object["spec"]["database"]["image"] = "postgres:18.1-alpine";
    object["status"]["backup"]["databases"] = *base::parseJson(R"([
        {"majorVersion": 17, "earliest": "2027-01-01T00:00:00Z", "latest": "2027-01-05T00:00:00Z"},
        {"majorVersion": 18, "earliest": "2027-01-06T00:00:00Z", "latest": "2027-01-09T00:00:00Z"}])");
    auto imageAt = [&](const char* time) {
        const auto manifest =
            cli::restoreManifest(object, *api::parseScalableApp(object, api::UnknownFields::Ignore),
                                 {.name = "shop", .file = "", .time = time, .newName = ""});
        return manifest ? base::textAt(*manifest, "/spec/database/image")
                        : manifest.error().message;
    };
    EXPECT_EQ(imageAt("2027-01-04T00:00:00Z"), "postgres:17-alpine");
    EXPECT_THAT(imageAt("2027-01-05T12:00:00Z"), HasSubstr("between the backups of two databases"));
    EXPECT_EQ(imageAt("2027-01-07T00:00:00Z"), "postgres:18.1-alpine");
    Json later{{"name", "shop-pg-s1"}, {"backup", object["status"]["backup"]}};
    later["backup"]["databases"][1]["earliest"] = "2027-01-08T00:00:00Z";
    object["status"]["sharding"]["clusters"].push_back(later);
    EXPECT_THAT(imageAt("2027-01-07T00:00:00Z"), HasSubstr("shop-pg-s1 had another version"));
    EXPECT_EQ(imageAt("2027-01-08T12:00:00Z"), "postgres:18.1-alpine");
    object["status"]["backup"]["databases"][0]["replaced"] = true;
    EXPECT_EQ(imageAt("2027-01-05T12:00:00Z"), "postgres:17-alpine") << "it had been deleted";
}

api::ScalableApp withFiles(Json& object, const char* bucket = "{}") {
    object = *base::parseJson(kBackedUpApp);
    object["spec"]["bucket"] = *base::parseJson(bucket);
    object["spec"]["database"]["backup"].erase("s3");
    return *api::parseScalableApp(object, api::UnknownFields::Ignore);
}

TEST(Restore, GetsTheImageThatTheOriginalKeepsForItsData) {
    Json object = *base::parseJson(kBackedUpApp);
    object["spec"]["database"].erase("image");
    object["status"]["database"]["keptImage"] = "postgres:16.9";
    const auto manifest =
        cli::restoreManifest(object, *api::parseScalableApp(object, api::UnknownFields::Ignore),
                             {.name = "shop", .file = "", .time = "", .newName = ""});
    EXPECT_EQ(base::textAt(manifest.value(), "/spec/database/image"), "postgres:16.9");
}

TEST(Restore, DoesNotPinTheDefaultOfAnEarlierMajorVersion) {
    Json object = *base::parseJson(kBackedUpApp);
    object["spec"]["database"].erase("image");
    const auto kept = std::string("images.example/") + api::kPostgres17Image;
    object["status"]["database"]["keptImage"] = kept;
    const auto image = [&] {
        const auto manifest =
            cli::restoreManifest(object, *api::parseScalableApp(object, api::UnknownFields::Ignore),
                                 {.name = "shop", .file = "", .time = "", .newName = ""});
        return base::textAt(manifest.value(), "/spec/database/image");
    };
    EXPECT_EQ(image(), "");
    object["status"]["warnings"] = Json::array({{{"reason", "DefaultImageNotApplied"}}});
    EXPECT_EQ(image(), kept) << "the installation has no default for that version";
}

TEST(Restore, AnOwnBucketComesAlongWithItsPassphrase) {
    const cli::RestoreFlags flags{.name = "shop", .file = "", .time = "", .newName = ""};
    Json object;
    auto app = withFiles(object, R"({"path": "/media"})");
    auto manifest = cli::restoreManifest(object, app, flags);
    ASSERT_TRUE(manifest.ok()) << manifest.error().message;
    EXPECT_EQ(base::textAt(*manifest, "/spec/bucket/path"), "/media");
    EXPECT_EQ(base::textAt(*manifest, "/spec/database/restore/from/encryptionSecretName"),
              "phrase");

    app = withFiles(object, R"({"external": {"secretName": "cloud"}})");
    manifest = cli::restoreManifest(object, app, flags);
    EXPECT_EQ(base::at(*manifest, "/spec/bucket"), nullptr);
    EXPECT_THAT(cli::filesNote(app, "", {}), HasSubstr("in no backup"));
}

TEST(Restore, NamesTheGapToTheCopyOfTheFiles) {
    Json object;
    const auto app = withFiles(object);
    const auto noteFor = [&](const char* time, int gap) {
        return cli::filesNote(app, time, {{"restores", {{"startedAt", "C"}, {"gapSeconds", gap}}}});
    };
    EXPECT_THAT(noteFor("T", 5400), HasSubstr("copy of C, 90m after that time"));
    EXPECT_THAT(noteFor("T", -60), HasSubstr("60s before that time.\n# Later uploads are missing"));
    EXPECT_THAT(noteFor("", -60), HasSubstr("60s ago"));
    EXPECT_THAT(cli::filesNote(app, "T", Json::object()), HasSubstr("the new bucket is empty"));
    EXPECT_THAT(cli::filesNote(app, "T", {}), HasSubstr("`status.bucket.restored`"));
}

TEST(BackupList, ShowsTheCopiesOfTheFiles) {
    EXPECT_THAT(cli::fileListText(*base::parseJson(R"({"copies": [{"name": "1a2b", "startedAt": "A",
        "files": 3, "bytes": 2048, "storedBytes": 1024, "earlier": true}]})")),
                testing::ContainsRegex("1a2b +A +3 +2.0 KiB +1.0 KiB +earlier"));
    EXPECT_THAT(cli::fileListText({{"error", "no pod"}}), HasSubstr("cannot be listed: no pod"));
}

Json rebuiltApp() {
    Json object = *base::parseJson(kBackedUpApp);
    object["status"].merge_patch(*base::parseJson(R"({"warnings": [{"reason": "EarlierRepository"}],
        "backup": {"decisionNeeded": true, "otherRepositories": [
            {"name": "lost", "lastBackupAt": "T", "databaseBytes": 2048, "database": "Earlier"}]}})"));
    return object;
}

TEST(Restore, DoesNotChooseAnEmptyDatabaseBesideEarlierBackups) {
    Json object = rebuiltApp();
    const auto pathOf = [&](const char* uid, const char* time = "") {
        const auto app = cli::withChosenRepository(
            *api::parseScalableApp(object, api::UnknownFields::Ignore), uid);
        if (!app) {
            return app.error().message;
        }
        const auto manifest = cli::restoreManifest(
            object, *app, {.name = "shop", .file = "", .time = time, .newName = ""});
        return manifest ? base::textAt(*manifest, "/spec/database/restore/from/s3/path")
                        : manifest.error().message;
    };
    const auto hasTable = testing::ContainsRegex("lost +T +2.0 KiB +earlier");
    EXPECT_THAT(cli::backupListText(object["status"]["backup"]), hasTable);
    EXPECT_THAT(pathOf(""), hasTable);
    EXPECT_THAT(pathOf("typo"), HasSubstr("no repository typo"));
    EXPECT_EQ(pathOf("lost", "2026-12-31T00:00:00Z"), "p/ns/shop/lost");
    EXPECT_EQ(pathOf("u"), "p/ns/shop/u");
    object["status"]["backup"].erase("decisionNeeded");
    EXPECT_EQ(pathOf(""), "p/ns/shop/u");
    object["status"]["backup"] = {{"location", "s3://b"}};
    EXPECT_THAT(pathOf(""), HasSubstr("no backup of its own yet"));
    object["spec"]["database"]["backup"].erase("s3");
    EXPECT_THAT(pathOf("lost"), HasSubstr("needs backups in a bucket"));
}

TEST(Restore, CheckFailsWhileADecisionIsNeeded) {
    const Json rebuilt = rebuiltApp();
    Json older = rebuilt;
    older["status"]["backup"].erase("decisionNeeded");
    EXPECT_TRUE(cli::allWell(cli::warningChecks({older, older})));
    EXPECT_FALSE(cli::allWell(cli::warningChecks({older, rebuilt})));
    auto checks =
        cli::productionChecks(*api::parseScalableApp(rebuilt, api::UnknownFields::Ignore));
    std::erase_if(checks, [](const cli::Check& one) { return one.what != "EarlierRepository"; });
    EXPECT_FALSE(cli::allWell(checks));
}

TEST(BackupList, HasARangeForEachDatabase) {
    EXPECT_THAT(cli::backupListText(*base::parseJson(R"({"databases": [
        {"number": 1, "majorVersion": 15, "earliest": "A", "latest": "B", "replaced": true},
        {"number": 2, "majorVersion": 17, "earliest": "C", "latest": "D"}]})")),
                HasSubstr("A to B of database 1, PostgreSQL 15, which was replaced by another "
                          "one\nRestores any moment from C to D of database 2, PostgreSQL 17\n"));
}

}  // namespace
