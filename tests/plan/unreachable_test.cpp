// Which pods are taken out of their Services when a node misses its Lease renewal, and which return.
#include "plan/unreachable.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/pod.h"
#include "plan/objects.h"
#include "plan/root_cause.h"

namespace {

using base::Json;
using testing::ElementsAre;
using testing::IsEmpty;
using NameList = std::vector<std::string>;

class Unreachable : public testing::Test {
  protected:
    Unreachable() {
        addPod("lb-1", "loadBalancer", "n1", "z1");
        addPod("lb-2", "loadBalancer", "n2", "z2");
        addPod("web-1", "web", "n1", "z1");
        addPod("web-2", "web", "n3", "z2");
    }

    void addPod(const std::string& name, const char* tier, const char* node, const char* zone) {
        Json pod = *base::parseJson(R"({"apiVersion":"v1","kind":"Pod",
            "spec":{"containers":[{"ports":[{"name":"http","containerPort":8080},
                                            {"name":"admin","containerPort":8404}]}]},
            "status":{"phase":"Running","podIP":"10.0.0.1","conditions":[
                {"type":"ContainersReady","status":"True"},{"type":"Ready","status":"True"}]}})");
        pod["metadata"] = {
            {"name", name},
            {"namespace", "ns"},
            {"uid", name},
            {"labels", {{"scalableapp.dev/tier", tier}, {"topology.kubernetes.io/zone", zone}}}};
        pod["spec"]["nodeName"] = node;
        seen_.children.push_back(std::move(pod));
    }

    Json& pod(const std::string& name) {
        return *std::ranges::find(seen_.children, name, [](const Json& child) {
            return base::textAt(child, "/metadata/name");
        });
    }

    // One reconcile, with its patches applied. Returns the pods that are not ready afterwards.
    NameList notReadyAfter(const std::set<std::string>& overdue,
                           const std::set<std::string>& silent) {
        seen_.overdueNodes = overdue;
        seen_.answers.clear();
        seen_.silentSince.clear();
        polled_.clear();
        for (const auto& poll : plan::pollsOf(app_, seen_)) {
            if (poll.hasCounts || poll.id.find("/outliers/") != std::string::npos ||
                poll.id.starts_with("loadBalancer/servers/") ||
                poll.id.starts_with("loadBalancer/version/")) {
                continue;
            }
            polled_.push_back(poll.id.substr(poll.id.find('/') + 1));
            if (silent.contains(polled_.back())) {
                seen_.silentSince[poll.id] = seen_.now;
            } else {
                seen_.answers[poll.id] = {200, ""};
            }
        }
        patches_ = plan::planApp(app_, seen_).patches;
        for (const auto& patch : patches_) {
            EXPECT_EQ(patch.subresource, "status");
            pod(patch.name) = pod(patch.name).patch(patch.operations);
        }
        NameList out;
        for (const auto& child : seen_.children) {
            if (!api::isReadyPod(child)) {
                out.push_back(base::textAt(child, "/metadata/name"));
            }
        }
        return out;
    }

    api::ScalableApp app_ =
        plan_test::app(R"({"image":"shop:1"})", R"({"loadBalancer":{"algorithm":"RoundRobin"}})");
    plan::Observed seen_{.children = {},
                         .now = base::WallTime(std::chrono::seconds(1'800'000'000))};
    NameList polled_;
    std::vector<plan::Patch> patches_;
};

TEST_F(Unreachable, AnOperatorThatIsCutOffChangesNothingAndAnIdleOneProbesNothing) {
    EXPECT_THAT(notReadyAfter({}, {"lb-2", "web-2"}), IsEmpty());
    EXPECT_THAT(polled_, IsEmpty());
}

TEST_F(Unreachable, PodsThatAnswerStayWhenOnlyTheControlPlaneMissesTheirNodes) {
    EXPECT_THAT(notReadyAfter({"n1", "n2", "n3"}, {}), IsEmpty());
    EXPECT_EQ(polled_.size(), 4U);
}

TEST_F(Unreachable, TheFirstOverdueNodeOfASilentZoneTakesAllItsPodsOut) {
    EXPECT_THAT(notReadyAfter({"n2"}, {"lb-2", "web-2"}), ElementsAre("lb-2", "web-2"));
    notReadyAfter({"n2", "n3"}, {"lb-2", "web-2"});
    EXPECT_THAT(polled_, IsEmpty());
}

TEST_F(Unreachable, InAZoneThatAnswersOnlyThePodsOfTheOverdueNodeGo) {
    addPod("web-3", "web", "n4", "z2");
    EXPECT_THAT(notReadyAfter({"n2"}, {"lb-2", "web-2"}), ElementsAre("lb-2"));
}

TEST_F(Unreachable, TheLastPodsOfATierStay) {
    EXPECT_THAT(notReadyAfter({"n1", "n2"}, {"lb-1", "lb-2", "web-1", "web-2"}), IsEmpty());
    EXPECT_THAT(notReadyAfter({"n2"}, {"lb-1", "lb-2", "web-2"}), ElementsAre("web-2"));
}

TEST_F(Unreachable, APodReturnsWhenItAnswersAndItsNodeRenews) {
    ASSERT_THAT(notReadyAfter({"n2", "n3"}, {"lb-2", "web-2"}), ElementsAre("lb-2", "web-2"));
    EXPECT_THAT(notReadyAfter({"n2"}, {"web-2"}), ElementsAre("lb-2", "web-2"));
    EXPECT_THAT(notReadyAfter({"n2"}, {}), ElementsAre("lb-2"));
    EXPECT_THAT(notReadyAfter({}, {}), IsEmpty());
}

TEST_F(Unreachable, APodThatOthersCallNotReadyIsLeftToThem) {
    pod("web-1")["status"]["conditions"][1]["status"] = "False";
    pod("lb-2")["spec"]["readinessGates"] = Json::array({{{"conditionType", "example.com/in"}}});
    ASSERT_THAT(notReadyAfter({"n2"}, {"lb-2"}), ElementsAre("lb-2", "web-1"));
    EXPECT_THAT(notReadyAfter({}, {}), ElementsAre("lb-2", "web-1"));
}

TEST_F(Unreachable, ThePatchDoesNotOverwriteANewerCondition) {
    notReadyAfter({"n2"}, {"lb-2"});
    Json newer = pod("lb-2");
    newer["status"]["conditions"][1]["reason"] = "ContainersNotReady";
    notReadyAfter({}, {});
    ASSERT_EQ(patches_.size(), 1U);
    EXPECT_THROW(newer = newer.patch(patches_[0].operations), Json::other_error);
}

TEST_F(Unreachable, APausedApplicationIsNotTouched) {
    app_.management = api::Management::Observe;
    EXPECT_THAT(notReadyAfter({"n2"}, {"lb-2"}), IsEmpty());
}

TEST_F(Unreachable, ProxiesAreMarkedBeforeWebPods) {
    notReadyAfter({"n2"}, {"lb-2", "web-2"});
    ASSERT_EQ(patches_.size(), 2U);
    EXPECT_EQ(patches_[0].name, "lb-2");
}

}  // namespace
