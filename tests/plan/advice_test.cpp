// Advice names only fields that the CRD has, and for the tier that it is given to.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <regex>
#include <sstream>

#include "plan/failures.h"
#include "plan/tier.h"
#include "support/spec_fields.h"

namespace {

using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

const Json& specFieldsSchema() {
    static const Json kSchema = test::specSchema(CRDS);
    return kSchema;
}

// "workers[].resources.limits.memory"; the keys of a map are free.
bool isField(const std::string& path) {
    const Json* at = &specFieldsSchema();
    std::istringstream names(path.starts_with("spec.") ? path.substr(5) : path);
    for (std::string name; at != nullptr && std::getline(names, name, '.');) {
        if (at->contains("additionalProperties")) {
            return true;
        }
        bool item = name.ends_with("[]");
        at = base::at(*at,
                      "/properties/" + (item ? name.substr(0, name.size() - 2) + "/items" : name));
    }
    return at != nullptr;
}

// The dotted names in backquotes that are no fields.
std::vector<std::string> unknownFieldsIn(const std::string& text) {
    static const std::regex kPath(R"(`([a-z]\w*(\[\])?(\.[a-z]\w*(\[\])?)+)[`:])");
    std::vector<std::string> out;
    for (std::sregex_iterator at(text.begin(), text.end(), kPath), end; at != end; ++at) {
        if (!isField((*at)[1])) {
            out.push_back((*at)[1]);
        }
    }
    return out;
}

// Other dotted names are chart values, fields of other objects and settings of servers.
std::vector<std::string> unknownFieldsOfTiersIn(const std::string& text) {
    auto out = unknownFieldsIn(text);
    std::erase_if(out, [](const std::string& path) {
        return !isField(path.substr(0, path.find_first_of(".[")));
    });
    return out;
}

TEST(Advice, AFieldThatDoesNotExistIsFound) {
    EXPECT_THAT(unknownFieldsOfTiersIn("set `migration.image`, `workers.overrides`, `web.port`, "
                                       "`workers[].resources.limits.memory` or `cache.size: 1`"),
                ElementsAre("migration.image", "workers.overrides", "cache.size"));
}

TEST(Advice, ForEveryFailureOfPodsNamesFieldsOfTheTier) {
    for (const auto& tier : plan::tiers()) {
        // These have no pods.
        if (const std::string name = tier.name; name == "exposure" || name == "externalDatabase" ||
                                                name == "geo" || name == "maintenance") {
            continue;
        }
        for (const auto& failure : plan::failures()) {
            auto fix = plan::fixFor(failure.fix, tier.name);
            EXPECT_THAT(unknownFieldsIn(fix), IsEmpty()) << fix;
            EXPECT_EQ(fix.find('$'), std::string::npos) << fix;
        }
    }
}

TEST(Advice, OfEveryTierNamesFields) {
    for (const auto& tier : plan::tiers()) {
        for (const auto& remedy : tier.remedies) {
            EXPECT_THAT(unknownFieldsOfTiersIn(remedy.text), IsEmpty()) << remedy.text;
        }
    }
}

// Causes and the plugin's remedies are put together in many places, so their sources are read.
TEST(Advice, InEveryMessageNamesFields) {
    static const std::regex kContinuedLiteral("\"\\s*\n\\s*\"");
    size_t files = 0;
    for (const char* layer : {"/plan", "/reconcile", "/cli"}) {
        for (const auto& file :
             std::filesystem::recursive_directory_iterator(std::string(SOURCES) + layer)) {
            if (file.path().extension() != ".cpp") {
                continue;
            }
            ++files;
            std::ostringstream source;
            source << std::ifstream(file.path()).rdbuf();
            auto text = std::regex_replace(source.str(), kContinuedLiteral, "");
            EXPECT_THAT(unknownFieldsOfTiersIn(text), IsEmpty()) << file.path();
        }
    }
    EXPECT_GT(files, 50U);
}

TEST(Advice, ForAQuotaCoversEveryContainerOfThePod) {
    const auto* failure = plan::failureOf(
        plan::Source::Creation, "", "failed quota: team: must specify limits.memory for: proxy");
    ASSERT_NE(failure, nullptr);
    EXPECT_THAT(plan::fixFor(failure->fix, "workers"),
                HasSubstr("`workers[].resources`, or for another container in "
                          "`workers[].sidecars[].resources`"));
    EXPECT_THAT(plan::fixFor(failure->fix, "migration"),
                HasSubstr("`migration.resources`, or for another container in "
                          "`web.sidecars[].resources`"));
}

}  // namespace
