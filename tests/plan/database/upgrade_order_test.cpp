// A major upgrade of several clusters, and with a second region.
#include "plan/database/upgrade_order.h"

#include "plan/database/two_clusters.h"

namespace database_test {
namespace {

using testing::HasSubstr;

class UpgradeOrder : public TwoClusters {
  protected:
    static constexpr const char* kTo17 =
        R"({"database": {"image": "postgres:17", "upgradeTo": 17}})";
    static constexpr const char* kBackTo15 =
        R"({"database": {"image": "postgres:15", "upgradeTo": 15}})";

    void SetUp() override { change("{}"); }

    // The version of each cluster's image, or "-" while it is stopped.
    std::string versions() const {
        std::string out;
        for (const int64_t cluster : {0, 1}) {
            const auto& set = objects_.at("StatefulSet/" + plan::databaseName(app_, cluster));
            const auto image = base::textAt(set, "/spec/template/spec/containers/0/image");
            out += (set["spec"]["replicas"] == 0 ? "-" : image.substr(image.find(':') + 1)) + " ";
        }
        return out;
    }

    // The one that has not ended; empty if there is none.
    std::string jobOf(int64_t cluster) const {
        for (const auto& [key, job] : objects_) {
            const auto settings = base::textAt(job, "/spec/template/spec/containers/0/command/4");
            if (!job.contains("status") &&
                settings.find(plan::databaseName(app_, cluster) + "-0") != std::string::npos) {
                return key;
            }
        }
        return "";
    }

    void end(int64_t cluster, const char* how = "Complete") {
        if (losesStatus_) {
            loseStatus();
            advance();
        }
        endJob(jobOf(cluster), how);
        advance();
    }

    void endSwitch(int64_t cluster, int major = 17, int kept = 15) {
        (cluster == 0 ? tags_ : furtherTags_).update({{"major", major}, {"keptMajor", kept}});
        end(cluster);
    }

    void upgradeFirst() {
        change(kTo17);
        EXPECT_THAT(objects_.at(jobOf(1)).dump(), HasSubstr("shop-backup1.ns.svc"));
        end(0);
        EXPECT_EQ(versions(), "15 15 ") << "until every check has passed";
        end(1);
        EXPECT_EQ(versions(), "- 15 ");
        endSwitch(0);
        EXPECT_EQ(versions(), "17 - ");
        EXPECT_EQ(mover().hold, "the major upgrade");
    }

    bool losesStatus_ = false;
};

TEST_F(UpgradeOrder, OneAtATimeAlsoIfTheStatusIsLostAtEachStep) {
    losesStatus_ = true;
    upgradeFirst();
    endSwitch(1);
    EXPECT_EQ(versions(), "17 17 ");
    EXPECT_TRUE(mover().paused && mover().hold.empty()) << "until it is confirmed";
    change(R"({"database": {"upgradeTo": null}})");
    EXPECT_EQ(dutiesOf(1)["confirmedMajor"], 17);
}

TEST_F(UpgradeOrder, TheNextClusterKeepsItsStandbysUntilThePreviousOneHasOne) {
    upgradeFirst();
    app_.database->replicas = 2;
    const auto awaited = [&](const char* state, bool back = false) {
        auto seen = observe();
        auto& body = seen.answers.at("database/shop-pg-0/cluster").body;
        auto cluster = *base::parseJson(body);
        cluster["members"].push_back(
            {{"name", "shop-pg-1"}, {"role", "replica"}, {"state", state}});
        body = base::dumpJson(cluster);
        return plan::awaitedOfOtherClusters(plan::clusterOf(app_, 1), 17, back, seen);
    };
    EXPECT_EQ(awaited("creating replica"), "a streaming standby of cluster 0");
    EXPECT_EQ(awaited("streaming"), "");
    EXPECT_EQ(awaited("stopped", true), "");
}

TEST_F(UpgradeOrder, AFailedCheckStopsNoCluster) {
    change(kTo17);
    end(1, "Failed");
    end(0);
    EXPECT_EQ(versions(), "15 15 ");
    EXPECT_THAT(status("/rootCause"), HasSubstr("UpgradeFailed"));
}

TEST_F(UpgradeOrder, AfterAFailureInTheMiddleEachKeepsItsImageAndTheAdviceWorks) {
    upgradeFirst();
    end(1, "Failed");
    for (const std::string image : {"postgres:17", "postgres:15"}) {
        change(R"({"database": {"upgradeTo": null, "image": ")" + image + "\"}}");
        EXPECT_EQ(versions(), "17 15 ");
        EXPECT_FALSE(dutiesOf(0).contains("confirmedMajor"));
        EXPECT_THAT(status("/rootCause"), HasSubstr("different major versions"));
    }
    std::erase_if(objects_, [](const auto& one) { return one.first.starts_with("Job/"); });
    change(kTo17);
    end(1);
    endSwitch(1);
    EXPECT_EQ(versions(), "17 17 ");
}

TEST_F(UpgradeOrder, TheWayBackNeedsTheKeptDataOfEveryCluster) {
    upgradeFirst();
    endSwitch(1);
    furtherTags_.erase("keptMajor");
    advance();
    EXPECT_THAT(status("/warnings"), HasSubstr("is closed, because cluster 1"));
    change(kBackTo15);
    EXPECT_EQ(versions() + jobOf(0), "17 17 ");

    furtherTags_["keptMajor"] = 15;
    advance();
    end(0);
    end(1);
    endSwitch(0, 15, 17);
    endSwitch(1, 15, 17);
    EXPECT_EQ(versions(), "15 15 ");
}

TEST_F(UpgradeOrder, ThePrimaryRegionStopsOnlyWhileTheOtherIsInSync) {
    bothReport("Primary");
    change(kInEast);
    change(kTo17);
    tags_["region"]["inSync"] = false;
    end(0);
    end(1);
    EXPECT_EQ(versions(), "15 15 ");
    bothReport("Primary");
    advance();
    EXPECT_EQ(versions(), "- 15 ");
}

TEST_F(UpgradeOrder, ARegionThatFollowsCopiesOnlyWhatWasReplacedAndOnlyOnRequest) {
    bothReport("Following");
    tags_["region"]["peerMajor"] = 17;
    change(kInEast);
    EXPECT_EQ(jobOf(0), "");
    change(kTo17);
    EXPECT_EQ(jobOf(1), "");
    losesStatus_ = true;
    end(0);
    EXPECT_THAT(objects_.at(jobOf(0)).dump(), HasSubstr(R"(follows\":true)"));
    endSwitch(0);
    EXPECT_EQ(versions(), "17 15 ");
}

}  // namespace
}  // namespace database_test
