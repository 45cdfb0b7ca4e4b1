// A switchover records each step before it acts, and ends the same wherever the operator is killed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"
#include "plan/plan.h"

namespace {

using namespace database_test;
using namespace std::chrono_literals;
using base::textAt;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// The API server and Patroni. The operator has no state of its own between two reconciles.
class SwitchingCluster {
  public:
    explicit SwitchingCluster(std::string to) : request(std::move(to)) {}

    // The operator is killed when it has made `writesLeft` writes.
    void reconcile(int& writesLeft) {
        auto seen = running(spec, members);
        seen.now += elapsed;
        auto& annotations = (*find(seen, "Pod", "shop-pg-0"))["metadata"]["annotations"];
        annotations["scalableapp.dev/switchover"] = request;
        last = plan::planApp(spec, seen);
        std::erase_if(last.annotations, [](const auto& one) { return one.kind != "Pod"; });
        for (const auto& annotation : last.annotations) {
            if (writesLeft-- == 0) {
                return;
            }
            request = annotation.value;
        }
        for (const auto& command : last.commands) {
            if (writesLeft-- == 0) {
                return;
            }
            obey(command);
        }
        if (last.status != written && writesLeft-- != 0) {
            written = last.status;
            spec.remember(written);
        }
    }

    void settle(int killAfterWrites = -1) {
        for (int i = 0; i < 10; ++i) {
            reconcile(killAfterWrites);
        }
    }

    std::string step() const { return textAt(api::toJson(spec.status), "/operations/0/step"); }
    std::string message() const {
        return textAt(api::toJson(spec.status), "/operations/0/message");
    }

    api::ScalableApp spec = app();
    std::vector<Member> members{{"leader"}, {"sync_standby"}, {"replica"}};
    std::string request;
    std::chrono::seconds elapsed{0};
    bool patroniRefuses = false;
    std::vector<std::string> switchovers;
    plan::Plan last;
    Json written;  // the status

  private:
    void obey(const plan::PodRequest& command) {
        EXPECT_NE(step(), "") << "a command before the operation was recorded";
        if (patroniRefuses) {
            return;
        }
        if (command.path == "/config") {
            EXPECT_EQ(command.body, R"({"synchronous_node_count":2})");
            members[2].role = "sync_standby";
            return;
        }
        EXPECT_EQ(step(), "Switching");
        switchovers.push_back(command.body);
        const bool named = command.body.find("shop-pg-2") != std::string::npos;
        members = {
            {"sync_standby"}, {named ? "replica" : "leader"}, {named ? "leader" : "replica"}};
    }
};

TEST(SwitchoverOperation, HappensOnceWhereverTheOperatorIsKilled) {
    for (const auto& [to, body] :
         {std::pair("any", R"({"leader":"shop-pg-0"})"),
          std::pair("shop-pg-1", R"({"leader":"shop-pg-0"})"),
          std::pair("shop-pg-2", R"({"leader":"shop-pg-0","candidate":"shop-pg-2"})")}) {
        for (int writes = -1; writes < 10; ++writes) {
            SCOPED_TRACE(std::string(to) + ", killed after " + std::to_string(writes) + " writes");
            SwitchingCluster cluster(to);
            cluster.settle(writes);
            EXPECT_THAT(cluster.switchovers, ElementsAre(body));
            EXPECT_EQ(cluster.step(), "Succeeded");
            EXPECT_EQ(cluster.request, "");
            EXPECT_THAT(cluster.last.commands, IsEmpty());
        }
    }
}

TEST(SwitchoverOperation, ThatIsImpossibleFailsWithItsReasonAndOneEvent) {
    SwitchingCluster cluster("shop-pg-7");
    auto failures = [&] {
        int unlimited = -1;
        cluster.reconcile(unlimited);
        return std::ranges::count(cluster.last.events, "SwitchoverFailed",
                                  &plan::EventIntent::reason);
    };
    EXPECT_EQ(failures(), 1);
    EXPECT_EQ(failures(), 0);
    EXPECT_EQ(cluster.message(), "shop-pg-7 is not a streaming standby of shop-pg-0");
    EXPECT_EQ(cluster.request, "");
}

TEST(SwitchoverOperation, HoldsBackARolloutUntilItsDeadline) {
    SwitchingCluster cluster("any");
    cluster.members[2].condition.outdated = true;
    cluster.patroniRefuses = true;
    cluster.settle();
    EXPECT_EQ(cluster.step(), "Switching");
    EXPECT_THAT(cluster.last.removals, IsEmpty());
    EXPECT_LE(cluster.last.requeueAfter.value_or(1h), 121s);
    cluster.elapsed = 121s;
    cluster.settle();
    EXPECT_EQ(cluster.step(), "Failed");
    EXPECT_THAT(cluster.message(), HasSubstr("the deadline passed"));
    EXPECT_EQ(cluster.request, "");
    EXPECT_EQ(cluster.last.removals.size(), 1U);
}

TEST(SwitchoverOperation, WaitsWhileThePrimaryPreparesAndFailsWithItsRefusal) {
    SwitchingCluster cluster("any");
    cluster.patroniRefuses = true;
    cluster.members[0].condition.tags = R"({"preparing":"Checkpoint"})";
    cluster.settle();
    cluster.elapsed = 30min;
    cluster.settle();
    EXPECT_EQ(cluster.step(), "Switching");
    EXPECT_THAT(cluster.message(), HasSubstr("shop-pg-0 to write a checkpoint"));
    cluster.members[0].condition.tags = "";
    cluster.settle();
    EXPECT_EQ(cluster.step(), "Switching") << "the switchover itself has its whole time";
    cluster.members[0].condition.tags = R"({"preparing":"ReplayTooSlow"})";
    cluster.settle();
    EXPECT_EQ(cluster.step(), "Failed");
    EXPECT_THAT(cluster.message(), HasSubstr("replays WAL no faster than shop-pg-0 writes"));
}

TEST(SwitchoverOperation, OfADrainSaysWhatItWaitsFor) {
    SwitchingCluster cluster("");
    cluster.members[0].condition.tags = R"({"preparing":"Replay"})";
    cluster.settle();
    EXPECT_EQ(cluster.step(), "Replay");
    EXPECT_THAT(cluster.message(), HasSubstr("to replay their WAL"));
    cluster.members[0].condition.tags = "";
    cluster.settle();
    EXPECT_EQ(cluster.step(), "");
}

TEST(SwitchoverOperation, IsCancelledByRemovingItsAnnotation) {
    SwitchingCluster cluster("shop-pg-2");
    cluster.patroniRefuses = true;
    cluster.settle();
    EXPECT_EQ(cluster.step(), "Preparing");
    cluster.request = "";
    cluster.settle();
    EXPECT_THAT(cluster.message(), HasSubstr("withdrawn"));
    EXPECT_THAT(cluster.last.commands, IsEmpty());
}

}  // namespace
