#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/remote/backup_commands.h"
#include "cli/restore_command.h"

namespace {

using base::Json;
using testing::HasSubstr;

constexpr const char* kApp = R"({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
  "metadata": {"name": "shop", "namespace": "ns", "uid": "u"},
  "spec": {"web": {"image": "shop:1"}, "jobs": [{"name": "mail", "schedule": "@daily", "command": ["mail"]}],
           "database": {"backup": {"encryptionSecretName": "phrase", "s3": {"bucket": "b", "path": "p"}}}},
  "status": {"backup": {"earliest": "2027-01-01T00:00:00Z",
                        "gaps": [{"from": "2027-01-02T00:00:00Z", "to": "2027-01-03T00:00:00Z", "missing": "0001"}]}}})";

base::Result<Json> manifestAt(const std::string& time, const std::string& name = "") {
    const Json object = *base::parseJson(kApp);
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

TEST(Restore, ATimeThatCannotWorkIsRefusedWithOneThatDoes) {
    EXPECT_THAT(manifestAt("2026-12-31T00:00:00Z").error().message,
                HasSubstr("use 2027-01-01T00:00:00Z or later"));
    EXPECT_THAT(manifestAt("2027-01-02T12:00:00Z").error().message,
                HasSubstr("use 2027-01-02T00:00:00Z or earlier"));
    EXPECT_THAT(manifestAt("yesterday").error().message, HasSubstr("write it as"));
    EXPECT_THAT(manifestAt("", "Not a name").error().message, HasSubstr("check --name"));
}

TEST(BackupList, ShowsTheRangeItsGapsAndEachBackup) {
    const auto text = cli::remote::backupListText(
        *base::parseJson(R"({"location": "s3://b", "earliest": "A", "latest": "D",
        "gaps": [{"from": "B", "to": "C", "missing": "0001"}],
        "backups": [{"name": "1F", "type": "Full", "finishedAt": "A", "databaseBytes": 1073741824, "storedBytes": 1536}]})"));
    EXPECT_THAT(text,
                HasSubstr("from A to D\n  except after B and before C: the archive lacks 0001\n"));
    EXPECT_THAT(text, HasSubstr("Full (lacks WAL)  A         1.0 GiB   1.5 KiB"));
}

}  // namespace
