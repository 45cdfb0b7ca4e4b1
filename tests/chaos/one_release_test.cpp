// A run judges one release of its application, and its report names it.
#include <gmock/gmock.h>

#include "chaos/model/kinds.h"
#include "chaos/report/report.h"
#include "chaos/support/cases.h"
#include "cli/chaos/suite/formats.h"

namespace chaos::fake {
namespace {

using testing::HasSubstr;

class OneRelease : public testing::Test {
  protected:
    void apply(const char* fault) {
        prepare(cluster, faultCase(fault));
        cluster.addDatabaseAndWebTemplate("shop");
    }
    void changeApp(const char* patch) {
        cluster.server->edit(kScalableApps, {"ns", "shop"}, [&](base::Json& app) {
            app.merge_patch(base::parseJson(patch).value());
        });
    }
    void changeTemplate(const char* image, const char* configuration = "") {
        cluster.server->edit(kDeployments, {"ns", "shop-web"}, [&](base::Json& deployment) {
            auto& podTemplate = deployment["spec"]["template"];
            podTemplate["spec"]["containers"][0]["image"] = image;
            podTemplate["metadata"]["annotations"]["configuration"] = configuration;
        });
    }
    std::string status(const std::string& field) const {
        return cluster.runs().empty() ? ""
                                      : base::textAt(cluster.runs().front(), "/status/" + field);
    }
    void driveUntilSet(const char* field) {
        cluster.driveUntil([&] { return !status(field).empty(); });
    }
    std::string outcome() {
        cluster.drive();
        return status("verdict") + " " + status("reason");
    }

    Cluster cluster;
};

TEST_F(OneRelease, TheTwinIsCopiedOnlyAfterTheRollout) {
    apply("Dependency");
    changeApp(R"({"spec": {"web": {"image": "shop:2"}}, "status": {"observedGeneration": 1}})");
    cluster.drive(70);
    changeTemplate("shop:2");
    changeApp(R"({"status": {"observedGeneration": null}})");
    driveUntilSet("twinPodUID");
    const auto twin = cluster.server->find(kPods, {"ns", "try-1-twin"}).value();
    EXPECT_EQ(base::textAt(twin, "/spec/containers/0/image"), "shop:2");
    EXPECT_EQ(outcome(), "Resilient AllHold");
    EXPECT_EQ(status("release/image"), "shop:2");
}

TEST_F(OneRelease, AChangeAfterTheTwinWasCopiedEndsTheRun) {
    apply("Dependency");
    driveUntilSet("twinPodUID");
    changeApp(R"({"spec": {"web": {"image": "shop:2"}}})");
    EXPECT_EQ(outcome(), "Inconclusive AppChanged");
    EXPECT_EQ(status("intentAt"), "");
}

TEST_F(OneRelease, AChangeBetweenTwoLooksRestartsTheSteadyState) {
    apply("PodKill");
    driveUntilSet("steadySince");
    cluster.drive(2);
    const auto changedAt = base::formatMicroTime(cluster.clock.wall());
    changeApp(R"({"spec": {"web": {"image": "shop:2"}}})");
    EXPECT_EQ(outcome(), "Resilient AllHold");
    EXPECT_GE(status("steadySince"), changedAt);
    EXPECT_EQ(status("release/image"), "shop:2");
}

TEST_F(OneRelease, ARolloutForAConfigMapDuringTheFaultProvesNothing) {
    apply("PodKill");
    driveUntilSet("intentAt");
    changeTemplate("shop:1", "edited");
    EXPECT_EQ(outcome(), "Inconclusive AppChanged");
}

TEST_F(OneRelease, AnExternalRunMeasuresARolloutButNoChangeOfTheSpec) {
    cluster.addApp("shop", 3, true);
    cluster.addDatabaseAndWebTemplate("shop");
    auto spec = faultCase("PodKill").spec;
    spec["fault"] = {{"type", "External"}, {"durationSeconds", 10}};
    cluster.experiment("try", spec);
    driveUntilSet("intentAt");
    changeTemplate("shop:1", "restarted");
    EXPECT_EQ(outcome(), "Resilient AllHold");
    EXPECT_THAT(report::text(report::document(cluster.runs().front())),
                HasSubstr(status("release/templateHash") + " to " + status("newTemplateHash")));

    cluster.experiment("z-again", spec);
    cluster.driveUntil([&] {
        return base::at(cluster.runs().back(), "/status/completedAt") == nullptr &&
               base::at(cluster.runs().back(), "/status/intentAt") != nullptr;
    });
    changeApp(R"({"spec": {"web": {"image": "shop:2"}}})");
    cluster.drive();
    EXPECT_EQ(base::textAt(cluster.runs().back(), "/status/reason"), "AppChanged");
}

TEST_F(OneRelease, EveryReportNamesTheReleaseThatServes) {
    apply("PodKill");
    changeApp(
        R"({"spec": {"web": {"image": "shop:2"}}, "status": {"web": {"image": "shop:1", "releases": [
        {"number": 4, "image": "shop:1", "outcome": "Released"},
        {"number": 5, "image": "shop:2", "outcome": "Withdrawn"}]}}})");
    EXPECT_EQ(outcome(), "Resilient AllHold");
    const auto finished = cluster.runs().front();
    const auto document = report::document(finished);
    cli::suite::Scorecard card;
    card.rows.push_back(cli::suite::rowOfRun({}, finished));
    for (const auto& text :
         {report::text(document), report::html(document), report::junit({document}),
          cli::suite::scorecardAs(card, "text"), cli::suite::scorecardAs(card, "json")}) {
        EXPECT_THAT(text, HasSubstr("4 (shop:1), generation 3"));
    }
}

}  // namespace
}  // namespace chaos::fake
