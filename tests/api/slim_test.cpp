// Slimming a definition changes what `kubectl explain` prints, and nothing else.
#include "definitions/slim.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "api/project_kinds.h"

namespace {

using base::Json;

Json slimmedSpec(const Json& spec) {
    Json crd;
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = spec;
    crd = definitions::slimmed(crd);
    return crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"];
}

bool isRedundantKeyword(const Json& schema, const std::string& keyword) {
    static const std::set<std::string> kImplied{"minLength=0", "minItems=0", "minProperties=0",
                                                R"(x-kubernetes-list-type="atomic")"};
    const std::string setting = keyword + "=" + base::dumpJson(schema.at(keyword));
    return kImplied.contains(setting) || (keyword.ends_with("Length") && schema.contains("enum")) ||
           (setting == R"(format="int32")" && schema.contains("minimum") &&
            schema.contains("maximum"));
}

TEST(Slimming, KeepsEveryFieldRuleAndDefault) {
    const auto& app = test::projectKinds().front();
    const Json changes = Json::diff(app.full, app.shipped);
    ASSERT_FALSE(changes.empty());
    for (const auto& change : changes) {
        const std::string path = base::textAt(change, "/path");
        const std::string keyword = path.substr(path.rfind('/') + 1);
        const Json* schema = base::at(app.full, path.substr(0, path.rfind('/')));
        ASSERT_NE(schema, nullptr) << path;
        if (keyword == "description" && schema->at(keyword).is_string()) {
            continue;
        }
        EXPECT_TRUE(base::textAt(change, "/op") == "remove" && isRedundantKeyword(*schema, keyword))
            << path;
    }
}

TEST(Slimming, DropsKeywordsWithoutEffect) {
    for (const auto& [full, slim] :
         {std::pair{R"({"minLength":0,"maxLength":3})", R"({"maxLength":3})"},
          {R"({"minItems":0,"x-kubernetes-list-type":"atomic","items":{"minLength":0}})",
           R"({"items":{}})"},
          {R"({"minProperties":0,"additionalProperties":{"minLength":0}})",
           R"({"additionalProperties":{}})"},
          {R"({"enum":["On"],"minLength":1,"maxLength":2})", R"({"enum":["On"]})"},
          {R"({"format":"int32","minimum":0,"maximum":9})", R"({"minimum":0,"maximum":9})"}}) {
        EXPECT_EQ(base::dumpJson(slimmedSpec(*base::parseJson(full))), slim);
    }
}

TEST(Slimming, KeepsKeywordsWithEffect) {
    for (const char* schema :
         {R"({"minItems":1,"x-kubernetes-list-type":"set"})", R"({"enum":["","On"],"minLength":1})",
          R"({"enum":["On","Off"],"maxLength":2})", R"({"format":"int32","minimum":0})",
          R"({"format":"int32","minimum":0,"maximum":2147483648})",
          R"({"default":{"minItems":0,"description":"One. Two."}})",
          R"({"properties":{"description":{"type":"string"}}})"}) {
        EXPECT_EQ(base::dumpJson(slimmedSpec(*base::parseJson(schema))), schema);
    }
}

TEST(Slimming, KeepsTheFirstSentenceDefaultsAndWarnings) {
    for (const auto& [full, slim] :
         {std::pair{"Size, e.g. in GiB. More. `A` too. 0 is none.", "Size, e.g. in GiB."},
          {"Image. More. Default: `redis:7.4`.", "Image. Default: `redis:7.4`."},
          {"Port. Defaults to a free one. More.", "Port. Defaults to a free one."},
          {"Class. More. Cannot be changed.", "Class. Cannot be changed."},
          {"Key. More. It cannot be changed.", "Key. It cannot be changed."},
          {"Consent. Removing it deletes data. More.", "Consent. Removing it deletes data."},
          {"Mode. More. A crash can lose writes.", "Mode. A crash can lose writes."}}) {
        EXPECT_EQ(base::textAt(slimmedSpec(Json{{"description", full}}), "/description"), slim);
    }
}

TEST(Slimming, ExplainStillSaysWhatCannotBeChanged) {
    for (const char* field : {"database/properties/storage/properties/storageClassName",
                              "cache/properties/storage/properties/storageClassName",
                              "queue/properties/storage/properties/storageClassName",
                              "database/properties/sharding/properties/logicalShards"}) {
        const std::string spec = "/spec/versions/0/schema/openAPIV3Schema/properties/spec";
        EXPECT_THAT(base::textAt(test::projectKinds().front().shipped,
                                 spec + "/properties/" + field + "/description"),
                    testing::ContainsRegex("[Cc]annot be changed"))
            << field;
    }
}

TEST(Slimming, DescribesTheStatusOnlyAsAWhole) {
    const Json& crd = test::projectKinds().front().shipped;
    const std::string status = "/spec/versions/0/schema/openAPIV3Schema/properties/status";
    EXPECT_NE(base::textAt(crd, status + "/description"), "");
    EXPECT_EQ(base::textAt(crd, status + "/properties/stage/type"), "string");
    EXPECT_EQ(base::textAt(crd, status + "/properties/stage/description"), "");
}

TEST(Slimming, TheSizeCountsKubectlsEscapes) {
    EXPECT_EQ(definitions::appliedSizeOf(Json{{"rule", "a<b&c>d"}}),
              std::string("{\"rule\":\"a\\u003cb\\u0026c\\u003ed\"}").size());
}

}  // namespace
