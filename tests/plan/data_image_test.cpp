// A default image that cannot use a tier's data is applied by no edit and no restart.
#include <gmock/gmock.h>

#include "plan/default_images.h"
#include "plan/simulation.h"
#include "plan/stateful/kept_template.h"

namespace data_image_test {
namespace {

using base::Json;
using base::textAt;
using testing::HasSubstr;
using testing::Not;

struct ChangeOfDefault {
    const char* name;
    std::string tier;
    std::string before;
    std::string after;
    std::string step;  // empty: it fits
};

class DefaultImageChange : public testing::TestWithParam<ChangeOfDefault> {
  protected:
    DefaultImageChange() { cluster_.settle(); }

    api::ScalableApp parsed() const {
        const Json object{{"apiVersion", "scalableapp.dev/v1alpha1"},
                          {"kind", "ScalableApp"},
                          {"metadata", {{"name", "shop"}, {"namespace", "ns"}, {"uid", "app-uid"}}},
                          {"spec", spec_}};
        auto out = api::parseScalableApp(object).value();
        plan::useDefaultImages(out, object, {.byTier = {{tier_, default_}}});
        return out;
    }

    void settle() {
        cluster_.spec(parsed());
        cluster_.settle();
    }

    Json& members() {
        const std::map<std::string, std::string> names{
            {"database", "shop-pg"}, {"cache", "shop-sessions"}, {"queue", "shop-rabbitmq"}};
        return *cluster_.find("StatefulSet", names.at(tier_));
    }

    std::string image() { return plan::imageInputOf(members()); }
    std::string warnings() const { return cluster_.last.status.value("warnings", Json()).dump(); }

    void expectKeptOrApplied(const char* when) {
        const auto& change = GetParam();
        EXPECT_EQ(image(), change.step.empty() ? change.after : change.before) << when;
        EXPECT_EQ(warnings().find("DefaultImageNotApplied") == std::string::npos,
                  change.step.empty())
            << when << warnings();
        EXPECT_THAT(warnings(), HasSubstr(change.step)) << when;
    }

    const std::string tier_ = GetParam().tier;
    const Json fields_ = Json::parse(R"({"database": {"replicas": 0},
        "cache": {"purpose": "Session"}, "queue": {"queues": [{"name": "a"}]}})")[tier_];
    Json spec_{{"web", {{"image", "shop:1"}}}, {tier_, fields_}};
    std::string default_ = GetParam().before;
    plan_test::Simulation cluster_{parsed()};
};

TEST_P(DefaultImageChange, ComesWithAnEditOnlyIfItFitsAndHoldsNoRelease) {
    default_ = GetParam().after;
    settle();
    EXPECT_EQ(image(), GetParam().before);
    EXPECT_EQ(plan::restartPending(members()), GetParam().step.empty());
    spec_[tier_]["overrides"]["nodeSelector"]["pool"] = "new";
    spec_["web"]["image"] = "shop:2";
    settle();
    expectKeptOrApplied("after an edit");
    EXPECT_THAT(members().dump(), HasSubstr(R"("pool":"new")"));
    EXPECT_EQ(textAt(*cluster_.pods("web").at(0), "/spec/containers/0/image"), "shop:2");
    EXPECT_THAT(cluster_.last.refusals, testing::IsEmpty());
}

TEST_P(DefaultImageChange, ComesWithARestartOnlyIfItFitsAlsoWhileNoMemberIsReady) {
    cluster_.breakPods(tier_);
    cluster_.settle();
    default_ = GetParam().after;
    cluster_.spec(parsed());
    members()["metadata"]["annotations"][plan::kRestartRequested] = "now";
    cluster_.step();
    expectKeptOrApplied("after a restart");
}

TEST_P(DefaultImageChange, ComesToTheVolumesOfARemovedTierOnlyIfItFits) {
    spec_.erase(tier_);
    settle();
    ASSERT_THAT(cluster_.names("StatefulSet"), testing::IsEmpty());
    default_ = GetParam().after;
    spec_[tier_] = fields_;
    settle();
    expectKeptOrApplied("after the tier's return");
}

TEST_P(DefaultImageChange, IsNotMisledByAWebhookThatAddsASidecarAndResolvesTags) {
    for (auto* pod : cluster_.pods(tier_)) {
        auto& containers = (*pod)["spec"]["containers"];
        containers[0]["image"] = "images.example/server@sha256:" + std::string(64, 'c');
        containers.insert(containers.begin(), Json{{"name", "mesh"}, {"image", "mesh:99.1"}});
    }
    cluster_.step();
    default_ = GetParam().after;
    spec_[tier_]["overrides"]["nodeSelector"]["pool"] = "new";
    settle();
    expectKeptOrApplied("after an edit");
}

TEST_P(DefaultImageChange, IsNoLongerReportedOnceTheSpecNamesTheImage) {
    default_ = GetParam().after;
    const auto before = members()["spec"]["template"];
    spec_[tier_]["image"] = GetParam().before;
    settle();
    EXPECT_EQ(members()["spec"]["template"], before);
    EXPECT_THAT(warnings(), Not(HasSubstr("DefaultImageNotApplied")));
}

TEST_P(DefaultImageChange, ThatNeverStartedIsNoEvidenceAgainstTheDefault) {
    cluster_.holdNewPods(tier_);
    spec_[tier_]["image"] = GetParam().after;
    settle();
    spec_[tier_].erase("image");
    settle();
    EXPECT_EQ(image(), GetParam().before);
    EXPECT_THAT(warnings(), Not(HasSubstr("DefaultImageNotApplied")));
}

INSTANTIATE_TEST_SUITE_P(
    Of, DefaultImageChange,
    testing::ValuesIn(std::vector<ChangeOfDefault>{
        {"PostgresPatch", "database", "postgres:17.11", "images.example/pg:17.12", ""},
        {"PostgresMajor", "database", "postgres:16.9", "postgres:18.1", "upgradeTo` to 18"},
        {"PostgresEarlierMajor", "database", "pgvector:0.8.0-pg17", "postgres:16.9", "downgraded"},
        {"PostgresWithADigest", "database", "postgres:17.11@sha256:" + std::string(64, 'a'),
         "postgres:18.1@sha256:" + std::string(64, 'b'), "upgradeTo` to 18"},
        {"PostgresOnAlpine", "database", "postgres:17.11", "postgres:17.12-alpine", "user ID"},
        {"PostgresOnAnotherDebian", "database", "postgres:17.11", "postgres:17.20-forky",
         "collationChange"},
        {"RedisLaterSeries", "cache", "redis:7.4.11", "redis:8", ""},
        {"RedisOfTheLastRelease", "cache", "redis:7.4.12", api::kRedisImage, ""},
        {"RedisEarlierPatch", "cache", "redis:7.4.11", "redis:7.4.7", ""},
        {"RedisEarlierSeries", "cache", "redis:7.4.11", "redis:7.2.16", "an older series"},
        {"RedisToValkey", "cache", "redis:7.4.11", "valkey/valkey:9.1.0", "Valkey"},
        {"RabbitmqPatch", "queue", "rabbitmq:4.3.5", "rabbitmq:4.3.6", ""},
        {"RabbitmqEarlierSeries", "queue", "rabbitmq:4.3.5", "rabbitmq:4.2.9", "downgraded"},
        {"RabbitmqSkippedSeries", "queue", "rabbitmq:4.3.5", "rabbitmq:4.5.0", "skip a release"}}),
    [](const auto& one) { return one.param.name; });

}  // namespace
}  // namespace data_image_test
