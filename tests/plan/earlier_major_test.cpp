// An existing database of PostgreSQL 17 gets the default image of that version.
#include <gmock/gmock.h>

#include "plan/default_images.h"
#include "plan/simulation.h"
#include "plan/stateful/kept_template.h"

namespace earlier_major_test {
namespace {

using base::Json;
using base::textAt;

const std::string kEarlier = api::kPostgres17Image;
const std::string kHub = std::string(api::kDefaultImageDomain) + api::kDefaultImageFolder;

plan::DefaultImages withDefault(const std::string& image, const std::string& registry = "") {
    return {.registry = registry, .byTier = {{"database", image}}};
}

// A database that an operator with the default postgres:17.2 has created.
class EarlierMajor : public testing::Test {
  protected:
    EarlierMajor() { cluster_.settle(); }

    Json object() const {
        return {{"apiVersion", api::kApiVersion},
                {"kind", api::kKind},
                {"metadata", {{"name", "shop"}, {"namespace", "ns"}, {"uid", "app-uid"}}},
                {"spec", spec_}};
    }

    api::ScalableApp parsed(const plan::DefaultImages& images,
                            const std::vector<Json>& children) const {
        auto out = api::parseScalableApp(object()).value();
        plan::useDefaultImages(out, object(), images);
        plan::useFullImageNames(out, object(), children, images.registry);
        return out;
    }

    std::vector<Json> workloads() {
        const auto* set = cluster_.find("StatefulSet", "shop-pg");
        return set == nullptr ? std::vector<Json>() : std::vector<Json>{*set};
    }

    void settle(const plan::DefaultImages& images) {
        cluster_.spec(parsed(images, workloads()));
        // While its only member restarts, only the status tells that the database has run.
        cluster_.app.remember(cluster_.last.status);
        cluster_.settle();
    }

    void restart(const plan::DefaultImages& images) {
        members()["metadata"]["annotations"][plan::kRestartRequested] = std::to_string(++restarts_);
        settle(images);
    }

    void runWithDefault(const std::string& image) {
        spec_["database"]["image"] = image;
        settle({});
        spec_["database"].erase("image");
        settle(withDefault(image));
    }

    Json& members() { return *cluster_.find("StatefulSet", "shop-pg"); }
    std::string image() { return plan::imageInputOf(members()); }
    bool warns() const { return cluster_.last.status.dump().contains("DefaultImageNotApplied"); }

    int restarts_ = 0;
    Json spec_{{"web", {{"image", "shop:1"}}}, {"database", {{"replicas", 0}}}};
    plan_test::Simulation cluster_{parsed(withDefault("postgres:17.2"), {})};
};

TEST_F(EarlierMajor, GetsItsPatchReleaseAtARestartWithoutAWarning) {
    const auto before = members()["spec"]["template"];
    settle({});
    EXPECT_EQ(members()["spec"]["template"], before);
    EXPECT_TRUE(plan::restartPending(members()));
    EXPECT_FALSE(warns());
    restart({});
    EXPECT_EQ(image(), kHub + kEarlier);
    EXPECT_EQ(textAt(cluster_.last.status, "/database/keptImage"), kHub + kEarlier);
    EXPECT_FALSE(plan::restartPending(members()));
    EXPECT_FALSE(warns());
}

TEST_F(EarlierMajor, ThatHasItsPatchReleaseKeepsItsSpellingAndItsInputs) {
    runWithDefault(kEarlier);
    const auto before = members();
    settle({});
    EXPECT_EQ(members()["spec"]["template"], before["spec"]["template"]);
    EXPECT_EQ(members()["metadata"]["annotations"], before["metadata"]["annotations"]);
}

TEST_F(EarlierMajor, GetsItFromTheMirror) {
    const std::string mirror = "images.example/mirror";
    for (const auto& images :
         {plan::DefaultImages{.registry = mirror}, withDefault("postgres:18.1", mirror),
          withDefault(mirror + "/postgres:18.1", mirror)}) {
        restart(images);
        EXPECT_EQ(image(), mirror + "/" + kEarlier);
        EXPECT_FALSE(warns());
    }
    const auto seen = plan::imagesSeen(object(), workloads());
    EXPECT_EQ(seen.registry, mirror);
    EXPECT_THAT(seen.byTier, testing::IsEmpty());
}

TEST_F(EarlierMajor, KeepsItsImageIfTheInstallationHasAnotherKindOfDefault) {
    for (const std::string& other :
         {std::string("postgis/postgis:18-3.6"), std::string("postgres:18.1-bookworm"),
          std::string("images.example/postgres:18.1"),
          "postgres:18.1@sha256:" + std::string(64, 'a')}) {
        restart(withDefault(other));
        EXPECT_EQ(image(), "postgres:17.2") << other;
        EXPECT_TRUE(warns()) << other;
    }
}

TEST_F(EarlierMajor, KeepsAnImageWithAnotherSystemOrWithExtensions) {
    for (const char* other :
         {"postgres:17.2-bookworm", "postgres:17.2-alpine", "pgvector/pgvector:pg17"}) {
        runWithDefault(other);
        restart({});
        EXPECT_EQ(image(), other);
        EXPECT_TRUE(warns()) << other;
    }
}

TEST_F(EarlierMajor, GetsItOnTheVolumesOfARemovedTier) {
    const Json database = spec_["database"];
    spec_.erase("database");
    settle({});
    ASSERT_THAT(workloads(), testing::IsEmpty());
    spec_["database"] = database;
    settle({});
    EXPECT_EQ(image(), kHub + kEarlier);
    EXPECT_FALSE(warns());
}

TEST_F(EarlierMajor, GivesItToANewClusterOfShards) {
    spec_["database"]["pooler"] = Json::object();
    spec_["database"]["sharding"] = {{"logicalShards", 2}, {"clusters", 2}};
    settle({});
    const auto* added = cluster_.find("StatefulSet", "shop-pg-s1");
    ASSERT_NE(added, nullptr);
    EXPECT_EQ(plan::imageInputOf(*added), kHub + kEarlier);
}

}  // namespace
}  // namespace earlier_major_test
