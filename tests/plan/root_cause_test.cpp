// Which cause is told of a workload that is not as it should be, and in which words.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "plan/objects.h"
#include "plan/plan.h"

namespace {

using namespace plan_test;
using base::Json;
using testing::HasSubstr;
using testing::Not;
using namespace std::chrono_literals;

Json podCondition(const char* type, const char* status, const char* message) {
    return {{"type", type},
            {"status", status},
            {"message", message},
            {"lastTransitionTime", base::formatTime(clockStart())}};
}

// What the planner says when no pod could be made, for this reason.
plan::Plan refusedWith(const std::string& message) {
    auto spec = app();
    auto seen = seenAfter(spec, 0);
    std::erase_if(seen.children, [](const Json& child) { return child["kind"] == "Pod"; });
    (*find(seen, "ReplicaSet"))["status"]["conditions"] =
        Json::array({{{"type", "ReplicaFailure"}, {"status", "True"}, {"message", message}}});
    return plan::planApp(spec, seen);
}

std::string readyMessage(const plan::Plan& plan) {
    return condition(plan, "Ready")->message;
}

struct Cause {
    const char* name;
    Json container;
    std::vector<const char*> words;
    bool stalledAtOnce;
};

TEST(RootCause, IsNamedAndStalls) {
    const std::vector<Cause> cases{
        {"pull",
         {{"state", {{"waiting", {{"reason", "ErrImagePull"}, {"message", "x: not found"}}}}}},
         {"web: ImagePullBackOff \"shop:1\": not found (2 pods, since ",
          "); correct `web.image` or push it"},
         false},
        {"crash",
         {{"state", {{"running", Json::object()}}},
          {"restartCount", 1},
          {"lastState", {{"terminated", {{"reason", "Error"}, {"exitCode", 2}}}}}},
         {"web: CrashLoopBackOff: exit code 2"},
         false},
        {"memory",
         {{"state", {{"terminated", {{"reason", "OOMKilled"}, {"exitCode", 137}}}}}},
         {"web: OOMKilled", "limits.memory"},
         false},
        {"secret",
         {{"state",
           {{"waiting",
             {{"reason", "CreateContainerConfigError"},
              {"message", "secret \"keys\" not found"}}}}}},
         {"secret \"keys\" not found"},
         true},
        {"name",
         {{"state", {{"waiting", {{"reason", "InvalidImageName"}}}}}},
         {"InvalidImageName \"shop:1\""},
         true},
        {"probe",
         {{"state", {{"running", Json::object()}}}},
         {"web: NotReady: GET /healthz at port 8080 does not answer"},
         false}};
    for (const auto& one : cases) {
        auto spec = app();
        auto seen = seenAfter(spec, 0);
        setStates(seen, one.container);
        auto plan = plan::planApp(spec, seen);
        auto message = condition(plan, "Ready")->message;
        for (const char* word : one.words) {
            EXPECT_NE(message.find(word), std::string::npos) << one.name << ": " << message;
        }
        EXPECT_EQ(condition(plan, "Ready")->status, "False");
        EXPECT_EQ(condition(plan, "Stalled") != nullptr, one.stalledAtOnce) << one.name;
        EXPECT_EQ(condition(plan, "Reconciling") == nullptr, one.stalledAtOnce) << one.name;
        remember(spec, plan);
        seen.now += 601s;
        auto late = plan::planApp(spec, seen);
        EXPECT_NE(condition(late, "Stalled"), nullptr) << one.name;
        EXPECT_EQ(condition(late, "Reconciling"), nullptr) << one.name;
        EXPECT_EQ(condition(late, "Ready")->message, message) << "no message that only ages";
        remember(spec, late);
        EXPECT_EQ(plan::planApp(spec, seenAfter(spec)).status["conditions"][0]["status"], "True")
            << "heals";
    }
}

plan::Observed twoPodsOutOfMemory() {
    auto seen = seenAfter(app(), 0);
    setStates(seen, {{"name", "web"},
                     {"state", {{"terminated", {{"reason", "OOMKilled"}, {"exitCode", 137}}}}}});
    int number = 0;
    for (auto& child : seen.children) {
        if (child["kind"] == "Pod") {
            child["metadata"]["name"] = "pod" + std::to_string(++number);
            child["spec"]["nodeName"] = "node" + std::to_string(number);
            child["status"]["containerStatuses"].push_back({{"name", "proxy"}, {"ready", true}});
        }
    }
    return seen;
}

TEST(RootCause, IsPublishedAsFields) {
    const auto plan = plan::planApp(app(), twoPodsOutOfMemory());
    const auto field = [&](const std::string& name) {
        return base::textAt(plan.status, "/rootCause/" + name);
    };
    EXPECT_EQ(field("tier"), "web");
    EXPECT_EQ(field("reason"), "OOMKilled");
    EXPECT_EQ(field("pod"), "pod1");
    EXPECT_EQ(field("container"), "web");
    EXPECT_EQ(field("node"), "node1");
    EXPECT_THAT(field("fix"), HasSubstr("`web.resources.limits.memory`"));
    EXPECT_EQ(field("message") + "; " + field("fix"), readyMessage(plan));
    EXPECT_EQ(plan.status.at("causes"), Json::array({plan.status.at("rootCause")}));
}

TEST(RootCause, FieldsChangeWithNeitherTimeNorTheOrderOfPods) {
    auto spec = app();
    auto seen = twoPodsOutOfMemory();
    const auto first = plan::planApp(spec, seen);
    remember(spec, first);
    spec.remember(first.status);
    std::ranges::reverse(seen.children);
    seen.now += 30s;
    const auto second = plan::planApp(spec, seen);
    EXPECT_EQ(second.status.at("rootCause"), first.status.at("rootCause"));
    EXPECT_EQ(second.status, first.status);
}

TEST(RootCause, FieldsGoWhenTheApplicationIsReady) {
    auto spec = app();
    remember(spec, plan::planApp(spec, twoPodsOutOfMemory()));
    const auto healed = plan::planApp(spec, seenAfter(spec));
    EXPECT_FALSE(healed.status.contains("rootCause"));
    EXPECT_FALSE(healed.status.contains("causes"));
}

TEST(RootCause, FieldsFollowReadyWithoutAFailingPod) {
    const auto creating = plan::planApp(app(), {});
    EXPECT_EQ(creating.status.at("rootCause"),
              (Json{{"tier", "web"},
                    {"reason", condition(creating, "Ready")->reason},
                    {"message", readyMessage(creating)}}));
    auto observed = app();
    observed.management = api::Management::Observe;
    const auto paused = plan::planApp(observed, {});
    EXPECT_EQ(paused.status.at("rootCause"),
              (Json{{"reason", "Paused"}, {"message", readyMessage(paused)}}));
}

TEST(RootCause, AContainerThatHasNotStartedFailsItsStartupProbe) {
    auto spec = app();
    auto seen = seenAfter(spec, 0);
    for (auto& child : seen.children) {
        if (child["kind"] == "Pod") {
            child["spec"]["containers"][0]["startupProbe"] = {
                {"httpGet", {{"path", "/first"}, {"port", 8081}}}};
        }
    }
    auto saidOf = [&](bool started) {
        setStates(seen, {{"state", {{"running", Json::object()}}}, {"started", started}});
        return condition(plan::planApp(spec, seen), "Ready")->message;
    };
    EXPECT_THAT(saidOf(false), HasSubstr("waiting for GET /first at port 8081"));
    EXPECT_THAT(saidOf(true), HasSubstr("GET /healthz at port 8080 does not answer"));
}

TEST(RootCause, QuotaIsNamedWithoutTheNameOfThePod) {
    auto spec = app();
    auto seen = seenAfter(spec, 0);
    (*find(seen, "ReplicaSet"))["status"]["conditions"] = Json::array(
        {{{"type", "ReplicaFailure"},
          {"status", "True"},
          {"message",
           "pods \"shop-web-1-abcde\" is forbidden: exceeded quota: tight, requested: pods=1"}}});
    auto plan = plan::planApp(spec, seen);
    EXPECT_EQ(condition(plan, "Ready")->message,
              "web: QuotaExceeded: exceeded quota: tight, requested: pods=1; raise the quota, or "
              "request less");
    EXPECT_NE(condition(plan, "Stalled"), nullptr);
    ASSERT_FALSE(plan.events.empty());
    EXPECT_TRUE(plan.events[0].warning);
}

TEST(RootCause, PodsOfOneCauseCountTogether) {
    auto seen = seenAfter(app(R"({"image":"shop:1","replicas":2})"), 0);
    int n = 0;
    for (auto& child : seen.children) {
        if (base::stringAt(child, "/kind") == "Pod") {
            child["status"]["containerStatuses"][0]["state"] = {
                {"waiting",
                 {{"reason", "CreateContainerConfigError"},
                  {"message", "image will run as root (pod: \"shop-web-" + std::to_string(n++) +
                                  "_ns(uid)\", container: web)"}}}};
        }
    }
    auto plan = plan::planApp(app(R"({"image":"shop:1","replicas":2})"), seen);
    auto message = condition(plan, "Ready")->message;
    EXPECT_NE(message.find("2 pods"), std::string::npos) << message;
    EXPECT_EQ(message.find("(pod:"), std::string::npos) << message;
}

TEST(RootCause, WhatAPodWaitsForIsNoNewsWhileItStarts) {
    auto spec = app();
    auto seen = seenAfter(spec, 1);
    setStates(seen, {{"state", {{"running", Json::object()}}}});
    for (auto& child : seen.children) {
        if (child["kind"] == "Pod") {
            for (auto& told : child["status"]["conditions"]) {
                told["lastTransitionTime"] = base::formatTime(seen.now - 2s);
            }
        }
    }
    auto plan = plan::planApp(spec, seen);
    EXPECT_EQ(readyMessage(plan), "web: 1 of 2 pods ready");
    ASSERT_TRUE(plan.requeueAfter);
    seen.now += *plan.requeueAfter;
    EXPECT_LT(*plan.requeueAfter, 5s);
    EXPECT_THAT(readyMessage(plan::planApp(spec, seen)), HasSubstr("web: NotReady: GET /healthz"));
}

TEST(RootCause, UnschedulableTellsWhatTheNodesLack) {
    auto spec = app();
    auto seen = seenAfter(spec, 0);
    for (auto& child : seen.children) {
        if (child["kind"] == "Pod") {
            child["spec"].erase("nodeName");
            child["status"] = {{"phase", "Pending"}};
            child["status"]["conditions"].push_back(podCondition(
                "PodScheduled", "False",
                "0/6 nodes are available: 6 Insufficient cpu. preemption: 0/6 nodes help."));
        }
    }
    auto plan = plan::planApp(spec, seen);
    EXPECT_THAT(
        readyMessage(plan),
        HasSubstr("web: Unschedulable: 0/6 nodes are available: 6 Insufficient cpu (2 pods"));
    // Another node may come: it stalls only with the deadline.
    EXPECT_EQ(condition(plan, "Stalled"), nullptr);
    EXPECT_EQ(condition(plan, "WebReady")->status, "False");
}

TEST(RootCause, ANodeThatDoesNotAnswerIsNamed) {
    auto spec = app();
    auto seen = seenAfter(spec, 1);
    setStates(seen, {{"ready", true}, {"state", {{"running", Json::object()}}}});
    EXPECT_THAT(readyMessage(plan::planApp(spec, seen)),
                HasSubstr("web: NodeNotReady \"node1\": the node does not answer (1 pod"));
}

TEST(RootCause, WhatRefusesThePodsIsToldWithoutTheirNames) {
    struct Refusal {
        const char* message;
        const char* text;
        bool needsHelp;
    };
    for (
        const auto& one : std::vector<Refusal>{
            {R"(pods "shop-web-1-" is forbidden: error looking up service account ns/web: serviceaccount "web" not found)",
             R"(web: ServiceAccountMissing: error looking up service account ns/web: serviceaccount "web" not found)",
             true},
            {R"(pods "shop-web-1-x" is forbidden: violates PodSecurity "restricted:latest": host namespaces)",
             R"(web: PodSecurityViolation: violates PodSecurity "restricted:latest": host namespaces)",
             true},
            {R"(pods "shop-web-1-x" is forbidden: maximum cpu usage per Container is 1, but limit is 2)",
             "web: LimitRangeViolation: maximum cpu usage per Container is 1, but limit is 2",
             true},
            {R"(admission webhook "policy.example.com" denied the request: no)",
             R"(web: AdmissionDenied: admission webhook "policy.example.com" denied the request: no)",
             true},
            {R"(Internal error occurred: failed calling webhook "policy.example.com": connection refused)",
             "web: AdmissionWebhookFailed: ", false},
            {R"(pods "shop-web-1-x" is forbidden: something new)",
             "web: PodCreationFailed: something new", true}}) {
        auto plan = refusedWith(one.message);
        EXPECT_THAT(readyMessage(plan), HasSubstr(one.text));
        EXPECT_THAT(readyMessage(plan), Not(HasSubstr("shop-web-1-")));
        EXPECT_EQ(condition(plan, "Stalled") != nullptr, one.needsHelp) << one.text;
    }
}

TEST(RootCause, PullErrorsAreToldInFewWords) {
    for (const auto& [message, words] : std::vector<std::pair<const char*, const char*>>{
             {"failed to resolve: manifest unknown", "not found"},
             {"pull access denied, repository does not exist", "access denied"},
             {"dial tcp: lookup registry.example: no such host", "the registry cannot be found"},
             {"dial tcp 10.0.0.1:443: i/o timeout", "the registry does not answer"},
             {"toomanyrequests: slow down", "the registry's rate limit was reached"},
             {"write layer: no space left on device", "the node's disk is full"}}) {
        auto seen = seenAfter(app(), 0);
        setStates(seen,
                  {{"state", {{"waiting", {{"reason", "ErrImagePull"}, {"message", message}}}}}});
        EXPECT_THAT(readyMessage(plan::planApp(app(), seen)),
                    HasSubstr(std::string("web: ImagePullBackOff \"shop:1\": ") + words));
    }
}

TEST(RootCause, TheDeepestOfSeveralIsTold) {
    auto spec = app();
    auto seen = seenAfter(spec, 0);
    // The order in which the cache lists the pods must not matter.
    for (bool reversed : {false, true}) {
        int n = 0;
        for (auto& child : seen.children) {
            if (child["kind"] == "Pod") {
                bool image = (n++ == 0) != reversed;
                child["status"]["containerStatuses"][0]["state"] =
                    image ? Json{{"waiting", {{"reason", "ImagePullBackOff"}}}}
                          : Json{{"running", Json::object()}};
            }
        }
        EXPECT_THAT(readyMessage(plan::planApp(spec, seen)),
                    HasSubstr("ImagePullBackOff \"shop:1\" (1 pod"));
    }
}

}  // namespace
