#include "cli/servers/rotation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "cli/database/import_command.h"
#include "kube/encoding.h"

namespace {

using namespace cli;
using base::Json;
using testing::HasSubstr;
using testing::Not;
using Values = std::map<std::string, std::string>;

Json secretWith(const Values& values) {
    Json out{{"metadata", {{"name", "shop-database"}, {"resourceVersion", "7"}}}};
    for (const auto& [key, value] : values) {
        out["data"][key] = kube::base64Encode(value);
    }
    return out;
}

Values rotated(const Values& values, const std::string& password) {
    Json secret = secretWith(values);
    for (const char* step : {kAdding, kSwitched, ""}) {
        secret.merge_patch(*rotationPatch(secret, step, password));
        EXPECT_EQ(rotationStep(secret), step);
    }
    Values out;
    for (const auto& item : secret["data"].items()) {
        out[item.key()] = kube::base64Decode(item.value().get<std::string>()).value_or("");
    }
    return out;
}

TEST(Rotation, TheTwoUsersTakeTurnsInEveryKey) {
    const Values first{{"username", "app"},
                       {"password", "old"},
                       {"uri", "postgresql://app:old@db:5432/app"},
                       {"jdbc-uri", "jdbc:postgresql://db:5432/app?user=app&password=old"}};
    const auto second = rotated(first, "new");
    EXPECT_EQ(second,
              (Values{{"username", "app_b"},
                      {"password", "new"},
                      {"uri", "postgresql://app_b:new@db:5432/app"},
                      {"jdbc-uri", "jdbc:postgresql://db:5432/app?user=app_b&password=new"}}));
    EXPECT_EQ(rotated(second, "old"), first);
}

TEST(Rotation, RedisKeepsItsUser) {
    EXPECT_EQ(rotated({{"type", "redis"}, {"password", "old"}, {"uri", "redis://:old@r/0"}}, "new"),
              (Values{{"type", "redis"}, {"password", "new"}, {"uri", "redis://:new@r/0"}}));
}

TEST(Rotation, RefusesWhatTheServersCouldNotFollow) {
    for (const Values& values : {Values{{"username", "postgres"}, {"password", "hidden"}},
                                 Values{{"username", "app"}, {"password", "hidden\n"}}}) {
        const auto patch = rotationPatch(secretWith(values), kAdding, "new");
        ASSERT_FALSE(patch);
        EXPECT_THAT(patch.error().message, HasSubstr("shop-database"));
        EXPECT_THAT(patch.error().message, Not(HasSubstr("hidden")));
    }
}

TEST(ImportVerbs, ACutoverNeedsACopyThatFollows) {
    auto app = *base::parseJson(R"({"spec":{"database":{"import":{}}},
        "status":{"database":{"primary":"shop-pg-0","import":{"step":"Copying"}}}})");
    EXPECT_NE(cli::whyNoImportRequest(app, api::OperationKind::Cutover), "");
    EXPECT_EQ(cli::whyNoImportRequest(app, api::OperationKind::CancelImport), "");
    app["status"]["database"]["import"]["step"] = "Done";
    EXPECT_THAT(cli::whyNoImportRequest(app, api::OperationKind::CancelImport),
                HasSubstr("already ended"));
}

}  // namespace
