// The events of pods that wait without a reason: read for them only, and seldom.
#include "reconcile/pod_events.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "reconcile/world.h"

namespace {

using base::Json;
using namespace std::chrono_literals;

const kube::ObjectKey kShop{"ns", "shop"};
const kube::ResourceType kEvents{"", "v1", "events", "Event", true};

Json pod(const std::string& uid, const char* reason, base::WallTime made) {
    return {
        {"kind", "Pod"},
        {"metadata", {{"uid", uid}, {"creationTimestamp", base::formatTime(made)}}},
        {"spec", {{"nodeName", "n1"}}},
        {"status",
         {{"containerStatuses", Json::array({{{"state", {{"waiting", {{"reason", reason}}}}}}})}}}};
}

TEST(PodEvents, AreReadForPodsThatWaitWithoutAReason) {
    test::World world;
    int number = 0;
    auto tell = [&](const std::string& uid, const char* reason, const char* message,
                    const char* time) {
        Json event{{"metadata", {{"namespace", "ns"}, {"name", "e" + std::to_string(number++)}}},
                   {"involvedObject", {{"uid", uid}}},
                   {"type", reason == std::string("Pulling") ? "Normal" : "Warning"},
                   {"reason", reason},
                   {"message", message},
                   {"lastTimestamp", time}};
        ASSERT_TRUE(world.client.create(kEvents, event, {}));
    };
    tell("u1", "FailedMount", "older", "2026-01-01T00:00:01Z");
    tell("u1", "FailedMount", "newer", "2026-01-01T00:00:02Z");
    tell("u2", "FailedMount", "of another", "2026-01-01T00:00:04Z");
    reconcile::PodEvents events(world.client);
    auto now = world.clock.wall();
    std::vector<Json> children{pod("u1", "ContainerCreating", now),
                               pod("u2", "ImagePullBackOff", now)};
    auto lists = [&] {
        auto all = world.server->requests();
        return std::count_if(all.begin(), all.end(), [](const auto& one) {
            return one.method == "GET" && one.target.find("/events") != std::string::npos;
        });
    };
    // Most pods start within a moment.
    EXPECT_TRUE(events.explain(kShop, children, now, {}));
    EXPECT_EQ(lists(), 0);
    EXPECT_TRUE(events.explain(kShop, children, now + 6s, {}));
    ASSERT_EQ(children[0]["events"].size(), 2U);
    EXPECT_EQ(children[0]["events"][0]["message"], "newer");
    EXPECT_FALSE(children[1].contains("events")) << "it says itself what is wrong";
    EXPECT_EQ(lists(), 1);
    // Known for a while.
    children[0].erase("events");
    events.explain(kShop, children, now + 10s, {});
    EXPECT_EQ(children[0]["events"].size(), 2U);
    EXPECT_EQ(lists(), 1);
    // Its volume is there by now.
    tell("u1", "Pulling", "", "2026-01-01T00:00:05Z");
    children[0].erase("events");
    events.explain(kShop, children, now + 30s, {});
    EXPECT_EQ(lists(), 2);
    EXPECT_EQ(children[0]["events"], Json::array({{{"reason", "Pulling"}, {"message", ""}}}));
    children.erase(children.begin());
    EXPECT_FALSE(events.explain(kShop, children, now + 60s, {})) << "nobody to ask for";
}

}  // namespace
