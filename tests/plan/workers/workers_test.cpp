// The workers: what they are made of, whose word their number follows, and who goes first.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/queue/brokers.h"
#include "plan/tier.h"
#include "plan/workers/state.h"

namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::Json;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;

api::ScalableApp working(const std::string& more = "") {
    return queued("{}", R"({"workers":[{"name":"mailer","queue":"orders")" + more + "}]}");
}

Json* deployment(plan::Observed& seen) {
    return find(seen, "Deployment", "shop-worker-mailer");
}

// All is declared and `count` workers run, of which the first `ready` are ready.
plan::Observed seenWorking(const api::ScalableApp& app, int count, int ready = -1) {
    ready = ready < 0 ? count : ready;
    auto seen = seenWith(app, 3);
    declared(seen, app);
    auto& set = *deployment(seen);
    set["spec"]["replicas"] = count;
    set["metadata"]["annotations"]["deployment.kubernetes.io/revision"] = "1";
    set["status"] = {{"replicas", count},
                     {"updatedReplicas", count},
                     {"readyReplicas", ready},
                     {"availableReplicas", ready}};
    auto owned = [](const char* kind, const std::string& name, const char* by) {
        return Json{
            {"apiVersion", "apps/v1"},
            {"kind", kind},
            {"metadata",
             {{"name", name},
              {"namespace", "ns"},
              {"uid", name + "-uid"},
              {"annotations", {{"deployment.kubernetes.io/revision", "1"}}},
              {"labels", {{"scalableapp.dev/tier", "workers"}, {"scalableapp.dev/role", "mailer"}}},
              {"ownerReferences", Json::array({{{"uid", by}, {"controller", true}}})}}}};
    };
    seen.children.push_back(owned("ReplicaSet", "rs", "shop-worker-mailer-uid"));
    for (int i = 0; i < count; ++i) {
        auto pod = owned("Pod", "worker-" + std::to_string(i), "rs-uid");
        pod["apiVersion"] = "v1";
        pod["status"] = {
            {"podIP", "10.0.1." + std::to_string(i)},
            {"conditions",
             Json::array({{{"type", "Ready"}, {"status", i < ready ? "True" : "False"}}})}};
        seen.children.push_back(std::move(pod));
    }
    return seen;
}

void waiting(plan::Observed& seen, const std::string& count, int broker = 0) {
    answer(seen, "queue/backlog/shop-rabbitmq-" + std::to_string(broker),
           "# TYPE rabbitmq_detailed_queue_messages gauge\n"
           "rabbitmq_detailed_queue_messages_ready{vhost=\"/\",queue=\"orders\"} 7\n"
           "rabbitmq_detailed_queue_messages{vhost=\"/\",queue=\"orders.dead\"} 9000\n"
           "rabbitmq_detailed_queue_messages{vhost=\"/\",queue=\"orders\"} " +
               count);
}

int64_t countIn(const plan::Plan& plan) {
    for (const auto& scale : plan.scales) {
        if (scale.name == "shop-worker-mailer") {
            return scale.replicas;
        }
    }
    return -1;
}

TEST(Workers, AreTheApplicationsOwnProgramsUnlessTheyNameAnother) {
    auto container = [](const api::ScalableApp& app) {
        auto seen = seenWorking(app, 1);
        return (*deployment(seen))["spec"]["template"]["spec"]["containers"][0];
    };
    auto own = container(working(R"(,"command":["mail"])"));
    EXPECT_EQ(own["image"], "shop:1");
    EXPECT_EQ(own["command"], Json::array({"mail"}));
    EXPECT_THAT(own["env"].dump(), HasSubstr("QUEUE_URL"));
    EXPECT_EQ(container(working(R"(,"image":"mail:2")"))["image"], "mail:2");
}

TEST(Workers, HaveAsLongToFinishAsAMessageTakes) {
    auto seen = seenWorking(working(R"(,"maxProcessingSeconds":300)"), 1);
    EXPECT_EQ((*deployment(seen))["spec"]["template"]["spec"]["terminationGracePeriodSeconds"],
              300);
}

TEST(Workers, FollowWhatWaitsInTheirQueue) {
    auto app = working();
    auto seen = seenWorking(app, 1);
    waiting(seen, "120\n");
    EXPECT_EQ(countIn(plan::planApp(app, seen)), 3);
    waiting(seen, "1.5e3\n");
    EXPECT_EQ(countIn(plan::planApp(app, seen)), 10);
}

TEST(Workers, OfTwoWhoSayTheyLeadTheQueueTheHigherCounts) {
    auto app = working();
    auto seen = seenWorking(app, 1);
    waiting(seen, "0\n", 0);
    waiting(seen, "60\n", 2);
    EXPECT_EQ(countIn(plan::planApp(app, seen)), 2);
}

TEST(Workers, StayWhenNobodyKnowsWhatWaits) {
    auto app = working();
    auto seen = seenWorking(app, 4);
    EXPECT_EQ(countIn(plan::planApp(app, seen)), 4);
    waiting(seen, "1");  // cut off within the number
    EXPECT_EQ(countIn(plan::planApp(app, seen)), 4);
    answer(seen, "queue/backlog/shop-rabbitmq-0", "internal error\n", 500);
    EXPECT_EQ(countIn(plan::planApp(app, seen)), 4);
}

TEST(Workers, AreLeftToAnAutoscalerOfTheUsers) {
    auto app = working(R"(,"scaling":{"mode":"External"})");
    auto seen = seenWorking(app, 4);
    waiting(seen, "0\n");
    EXPECT_EQ(countIn(plan::planApp(app, seen)), -1);
    EXPECT_FALSE(plan::planApp(app, seen).requeueAfter < 10s);
}

// --- fewer of them

constexpr const char* kBusy = R"({"items":[
    {"connection_details":{"peer_host":"10.0.1.1"},"messages_unacknowledged":2},
    {"connection_details":{"peer_host":"10.0.1.1"},"messages_unacknowledged":1},
    {"connection_details":{"peer_host":"10.0.1.0"},"messages_unacknowledged":0}]})";

// Three are two too many for longer than the cooldown.
plan::Observed seenTooMany(const api::ScalableApp& app) {
    auto seen = seenWorking(app, 3);
    waiting(seen, "3\n");
    (*deployment(seen))["metadata"]["annotations"]["scalableapp.dev/workers-needed"] =
        "1 since " + base::formatTime(seen.now - 61s);
    return seen;
}

TEST(Workers, TheIdleOnesGoFirst) {
    auto app = working();
    auto seen = seenTooMany(app);
    answer(seen, "queue/clients", kBusy);
    auto plan = plan::planApp(app, seen);
    EXPECT_EQ(countIn(plan), 1);
    std::map<std::string, std::string> costs;
    for (const auto& note : plan.annotations) {
        if (note.annotation == "controller.kubernetes.io/pod-deletion-cost") {
            costs[note.name] = note.value;
        }
    }
    EXPECT_EQ(costs, (std::map<std::string, std::string>{
                         {"worker-0", "0"}, {"worker-1", "3"}, {"worker-2", "0"}}));
}

TEST(Workers, NoneGoesWhileNobodyKnowsWhoIsBusy) {
    auto app = working();
    EXPECT_EQ(countIn(plan::planApp(app, seenTooMany(app))), 3);
}

TEST(Workers, WhoIsBusyIsAskedOnlyWhenSomebodyMayHaveToGo) {
    auto app = working();
    auto asked = [&](const plan::Observed& seen) {
        std::vector<std::string> out;
        for (const auto& tier : plan::tiers()) {
            if (std::string(tier.name) == "workers" || std::string(tier.name) == "queue") {
                for (const auto& question : tier.polls(app, seen)) {
                    out.push_back(question.id);
                }
            }
        }
        return out;
    };
    EXPECT_THAT(asked(seenTooMany(app)), Contains("queue/clients"));
    EXPECT_THAT(asked(seenWorking(app, 3)), testing::Not(Contains("queue/clients")));
}

TEST(Workers, TheEndOfTheCooldownIsTheirOnlyRequeue) {
    auto app = working();
    auto seen = seenWorking(app, 3);
    waiting(seen, "150\n");
    EXPECT_FALSE(plan::planApp(app, seen).requeueAfter < 5min);
    waiting(seen, "3\n");
    auto requeue = plan::planApp(app, seen).requeueAfter.value_or(1h);
    EXPECT_GE(requeue, 59s);
    EXPECT_LE(requeue, 61s);
}

TEST(Workers, ABacklogWakesTheApplicationOnlyForAnotherCountOrStatus) {
    auto app = working();
    auto seen = seenWorking(app, 1);
    const std::string id = "queue/backlog/shop-rabbitmq-0";
    auto polls = plan::pollsOf(app, seen);
    ASSERT_EQ(std::ranges::count(polls, id, &plan::PodRequest::id), 1);
    const auto& poll = *std::ranges::find(polls, id, &plan::PodRequest::id);
    EXPECT_EQ(poll.every, 2s);
    auto digest = [&](const std::string& count) {
        waiting(seen, count + "\n");
        return poll.digest(seen.answers.at(id));
    };
    EXPECT_EQ(digest("1"), digest("50"));
    EXPECT_NE(digest("50"), digest("51")) << "a second worker";
    EXPECT_NE(digest("500"), digest("501")) << "maxReplicas is not enough";
    EXPECT_EQ(digest("501"), digest("999"));
    EXPECT_NE(digest("999"), digest("1000")) << "the status reports it";
}

TEST(Workers, TheStatusWarnsWhenTheirMaximumIsNotEnough) {
    const auto warnings = [](int pods, const std::string& backlog) {
        auto seen = seenWorking(working(), pods);
        waiting(seen, backlog + "\n");
        return base::arrayAt(plan::planApp(working(), seen).status, "/warnings").dump();
    };
    EXPECT_THAT(warnings(10, "501"), testing::HasSubstr("`workers[].scaling.maxReplicas`"));
    EXPECT_THAT(warnings(10, "500"), testing::Not(testing::HasSubstr("AtMaxReplicas")));
    EXPECT_THAT(warnings(1, "501"), testing::Not(testing::HasSubstr("AtMaxReplicas")));
}

// --- how they do

TEST(Workers, TheirQueueTellsOfItsBacklogAndDeadLettersInSteps) {
    auto told = [](const std::string& count) {
        auto app = working();
        auto seen = seenWorking(app, 1);
        waiting(seen, count + "\n");
        return condition(plan::planApp(app, seen), "QueueReady")->message;
    };
    EXPECT_EQ(told("99"), "3 of 3 pods ready; 1000 or more messages in orders.dead");
    EXPECT_THAT(told("100"), HasSubstr("; 100 or more messages in orders;"));
    EXPECT_EQ(told("999"), told("100"));
    EXPECT_THAT(told("1.0e6"), HasSubstr("; 1000000 or more messages in orders;"));
}

TEST(Workers, ABurstLeavesTheApplicationReady) {
    auto app = working();
    auto seen = seenWorking(app, 0);
    waiting(seen, "500\n");
    auto plan = plan::planApp(app, seen);
    ASSERT_EQ(countIn(plan), 10);
    EXPECT_EQ(condition(plan, "WorkersReady")->status, "True");
    seen = seenWorking(app, 10, 0);
    EXPECT_EQ(condition(plan::planApp(app, seen), "WorkersReady")->status, "True") << "they start";
}

TEST(Workers, WhenNoneGetsReadyTheCauseIsTold) {
    auto app = working();
    auto seen = seenWorking(app, 2, 0);
    for (auto& child : seen.children) {
        if (child["kind"] == "Pod" &&
            child["metadata"]["labels"]["scalableapp.dev/tier"] == "workers") {
            child["status"]["containerStatuses"] = Json::array(
                {{{"name", "worker"},
                  {"image", "mail:9"},
                  {"ready", false},
                  {"state",
                   {{"waiting", {{"reason", "ImagePullBackOff"}, {"message", "not found"}}}}}}});
        }
    }
    auto plan = plan::planApp(app, seen);
    EXPECT_EQ(condition(plan, "WorkersReady")->status, "False");
    EXPECT_THAT(condition(plan, "WorkersReady")->message,
                HasSubstr("workers/mailer: ImagePullBackOff \"mail:9\""));
}

TEST(Workers, SilentBrokersAreTold) {
    auto app = working();
    auto seen = seenWorking(app, 2);
    for (int i = 0; i < 3; ++i) {
        seen.silentSince["queue/backlog/shop-rabbitmq-" + std::to_string(i)] = seen.now - 20s;
    }
    EXPECT_THAT(condition(plan::planApp(app, seen), "WorkersReady")->message,
                HasSubstr("port 15692"));
}

TEST(Workers, OneStartsWhenTheBacklogCannotBeReadForAMinute) {
    const auto app = working();
    auto seen = seenWorking(app, 0);
    const auto countAfter = [&](std::chrono::seconds silence) {
        for (int i = 0; i < 3; ++i) {
            const auto poll = "queue/backlog/shop-rabbitmq-" + std::to_string(i);
            seen.answers.erase(poll);
            seen.silentSince[poll] = seen.now - silence;
        }
        return countIn(plan::planApp(app, seen));
    };
    EXPECT_EQ(countAfter(59s), 0);
    EXPECT_LE(plan::planApp(app, seen).requeueAfter, 15s);
    EXPECT_EQ(countAfter(60s), 1);
}

// --- by lists in Redis

api::ScalableApp onLists() {
    return app(R"({"image":"shop:1"})",
               R"({"cache":{"purpose":"CacheAndSession"},
                   "workers":[{"name":"mailer","redis":{"lists":["wait","a\r\nFLUSHALL"]}}]})");
}

plan::Observed withRedis(const api::ScalableApp& shop) {
    auto seen = seenAfter(shop);
    for (const char* name : {"shop-redis-0", "shop-sessions-0", "shop-sessions-1"}) {
        auto pod = broker(0, true);
        pod["metadata"]["name"] = name;
        pod["metadata"]["labels"]["scalableapp.dev/tier"] = "cache";
        seen.children.push_back(std::move(pod));
    }
    return seen;
}

TEST(Workers, PollTheirListsInTheSessionStoreWithKeysAsText) {
    auto polls = plan::pollsOf(onLists(), withRedis(onLists()));
    std::erase_if(polls, [](const auto& poll) { return poll.tier != "workers"; });
    ASSERT_EQ(polls.size(), 2U);
    EXPECT_EQ(polls[0].id, "workers/lists/mailer/shop-sessions-0");
    EXPECT_EQ(polls[0].login->purpose, "sessions");
    EXPECT_EQ(polls[0].body,
              "*2\r\n$4\r\nLLEN\r\n$4\r\nwait\r\n*2\r\n$4\r\nLLEN\r\n$11\r\na\r\nFLUSHALL\r\n");
}

TEST(Workers, FollowTheLongestListsThatAMemberReports) {
    auto seen = withRedis(onLists());
    (*deployment(seen))["spec"]["replicas"] = 2;
    EXPECT_EQ(countIn(plan::planApp(onLists(), seen)), 2) << "without an answer";
    answer(seen, "workers/lists/mailer/shop-sessions-0", ":0\r\n:0\r\n");
    answer(seen, "workers/lists/mailer/shop-sessions-1", ":190\r\n:11\r\n");
    EXPECT_EQ(countIn(plan::planApp(onLists(), seen)), 5);

    answer(seen, "workers/lists/mailer/shop-sessions-1", ":1\r\n:0\r\n");
    (*deployment(seen))["metadata"]["annotations"]["scalableapp.dev/workers-needed"] =
        "1 since " + base::formatTime(seen.now - 61s);
    EXPECT_EQ(countIn(plan::planApp(onLists(), seen)), 1) << "no broker has to say who is busy";
}

TEST(Workers, KeepOnePodForEmptyListsUnlessTheSpecSaysZero) {
    for (const auto& [scaling, pods] : {std::pair("", 1),
                                        {R"(,"scaling":{"maxReplicas":3})", 1},
                                        {R"(,"scaling":{"minReplicas":0})", 0}}) {
        const auto shop = app(R"({"image":"shop:1"})",
                              R"({"cache":{"purpose":"CacheAndSession"},
                                  "workers":[{"name":"mailer","redis":{"lists":["wait"]})" +
                                  std::string(scaling) + "}]}");
        auto seen = withRedis(shop);
        (*deployment(seen))["spec"]["replicas"] = 0;
        answer(seen, "workers/lists/mailer/shop-sessions-0", ":0\r\n");
        EXPECT_EQ(countIn(plan::planApp(shop, seen)), pods) << scaling;
    }
}

TEST(Workers, ListsThatCannotBeReadAreReported) {
    const std::string poll = "workers/lists/mailer/shop-sessions-0";
    auto seen = withRedis(onLists());
    auto message = [&] {
        auto state = plan::workersState(onLists(), seen);
        return state.settled || !state.cause ? "" : state.cause->text("workers");
    };
    EXPECT_EQ(message(), "");
    seen.silentSince[poll] = seen.now - 20s;
    EXPECT_THAT(message(), HasSubstr("port 6379"));
    answer(seen, poll, "", 401);
    EXPECT_THAT(message(), HasSubstr("scalableapp-key"));
    answer(seen, poll, "-WRONGTYPE Operation against a key\r\n:0\r\n");
    EXPECT_THAT(message(), HasSubstr("BacklogUnknown \"wait\""));
}

// --- without a broker, and releases

api::ScalableApp withoutBroker(const std::string& more = "", const std::string& spec = "") {
    return app(R"({"image":"shop:1"})",
               R"({"workers":[{"name":"mailer")" + more + "}]" + spec + "}");
}

Json deploymentFor(const api::ScalableApp& shop) {
    auto seen = seenAfter(shop);
    return *deployment(seen);
}

TEST(Workers, WithoutAQueueHaveAFixedCount) {
    auto countOf = [](const std::string& more) {
        return countIn(plan::planApp(withoutBroker(more), {.children = {}, .now = clockStart()}));
    };
    EXPECT_EQ(countOf(""), 1);
    EXPECT_EQ(countOf(R"(,"replicas":3)"), 3);
    EXPECT_EQ(countOf(R"(,"singleton":true)"), 1);
    EXPECT_EQ(countOf(R"(,"singleton":true,"replicas":0)"), 0);
    EXPECT_EQ(countOf(R"(,"scaling":{"mode":"External"})"), -1);
}

TEST(Workers, ALowerFixedCountTakesTheIdleOnesWhereTheBrokerTells) {
    auto app = working(R"(,"replicas":1)");
    auto seen = seenWorking(app, 3);
    waiting(seen, "5000\n");
    EXPECT_EQ(countIn(plan::planApp(app, seen)), 1);
    answer(seen, "queue/clients", kBusy);
    EXPECT_THAT(plan::planApp(app, seen).annotations,
                Contains(testing::AllOf(testing::Field(&plan::AnnotationPatch::name, "worker-1"),
                                        testing::Field(&plan::AnnotationPatch::value, "3"))));
}

TEST(Workers, ASingletonHasNoSecondPodInAnyZone) {
    auto spec = deploymentFor(
        withoutBroker(R"(,"singleton":true)", R"(,"zones":[{"name":"z1"},{"name":"z2"}])"))["spec"];
    EXPECT_EQ(spec["strategy"], (Json{{"type", "Recreate"}}));
    auto affinity = spec["template"]["spec"]["affinity"];
    auto term = affinity["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0];
    EXPECT_EQ(term["topologyKey"], "kubernetes.io/os");
    EXPECT_EQ(term["labelSelector"], spec["selector"]);
    EXPECT_TRUE(affinity.contains("nodeAffinity"));
}

TEST(Workers, ASingletonNamesTheOldPodThatItWaitsFor) {
    auto app = working(R"(,"singleton":true)");
    auto seen = seenWorking(app, 1, 0);
    auto& old = *find(seen, "Pod", "worker-0");
    old["metadata"]["deletionTimestamp"] = base::formatTime(seen.now);
    old["spec"]["nodeName"] = "node7";
    auto message = [&] { return condition(plan::planApp(app, seen), "WorkersReady")->message; };
    EXPECT_THAT(message(), testing::EndsWith("after its old pod has ended"));
    seen.now += 1min;
    EXPECT_THAT(message(),
                HasSubstr("if node node7 is off, run: kubectl delete pod --force -n ns worker-0"));
}

TEST(Workers, HaveSidecarsAndAHealthCheck) {
    auto podWith = [](const std::string& more) {
        return deploymentFor(withoutBroker(more))["spec"]["template"]["spec"];
    };
    auto pod = podWith(R"(,"sidecars":[{"name":"proxy"}],"health":{"command":["ping"]})");
    EXPECT_EQ(pod["initContainers"][0]["restartPolicy"], "Always");
    for (const char* probe : {"startupProbe", "readinessProbe", "livenessProbe"}) {
        EXPECT_EQ(pod["containers"][0][probe]["exec"]["command"], Json::array({"ping"}));
        EXPECT_FALSE(podWith("")["containers"][0].contains(probe));
    }
    auto probeOf = [&](const std::string& health) {
        return podWith(R"(,"health":)" + health)["containers"][0]["readinessProbe"];
    };
    EXPECT_EQ(probeOf(R"({"port":9000})")["tcpSocket"]["port"], 9000);
    EXPECT_EQ(probeOf(R"({"port":9000,"path":"/up"})")["httpGet"]["path"], "/up");
}

TEST(Workers, AReleaseIsDoneOnlyWhenItsPodsHaveLasted) {
    auto app = working(R"(,"replicas":2)");
    auto seen = seenWorking(app, 2);
    auto& set = *deployment(seen);
    EXPECT_EQ(set["spec"]["minReadySeconds"], 30);
    EXPECT_EQ(set["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"], 0);
    set["status"]["availableReplicas"] = 0;
    set["status"]["conditions"] =
        Json::array({{{"type", "Progressing"}, {"reason", "ReplicaSetUpdated"}}});
    EXPECT_EQ(plan::workersState(app, seen).doing, "RollingOut");
    // Pods that only replace lost ones of a proven release.
    set["status"]["conditions"][0]["reason"] = "NewReplicaSetAvailable";
    EXPECT_TRUE(plan::workersState(app, seen).settled);
}

TEST(Workers, APodIsNotReadyBetweenTwoCrashes) {
    auto app = working(R"(,"replicas":1)");
    auto seen = seenWorking(app, 1);
    auto restartedAfter = [&](std::chrono::seconds run) {
        Json end{{"exitCode", 1},
                 {"startedAt", base::formatTime(seen.now - run)},
                 {"finishedAt", base::formatTime(seen.now)}};
        (*find(seen, "Pod", "worker-0"))["status"]["containerStatuses"] =
            Json::array({{{"name", "worker"},
                          {"ready", true},
                          {"lastState", {{"terminated", end}}},
                          {"state", {{"running", {{"startedAt", base::formatTime(seen.now)}}}}}}});
    };
    restartedAfter(1h);
    EXPECT_TRUE(plan::workersState(app, seen).settled);
    restartedAfter(15s);
    auto state = plan::workersState(app, seen);
    EXPECT_FALSE(state.settled);
    EXPECT_EQ(state.cause.value_or(plan::Cause{}).reason, "CrashLoopBackOff");
    EXPECT_TRUE(state.requeueAfter.has_value());
    seen.now += 30s;
    EXPECT_TRUE(plan::workersState(app, seen).settled);
}

TEST(Workers, AreNotSettledBetweenANewReplicaSetAndTheDeploymentsNextStatus) {
    auto app = working();
    auto seen = seenWorking(app, 2);
    auto& set = *deployment(seen);
    set["metadata"]["generation"] = 8;
    set["status"]["observedGeneration"] = 7;
    set["metadata"]["annotations"]["deployment.kubernetes.io/revision"] = "2";
    auto next = *find(seen, "ReplicaSet", "rs");
    next["metadata"]["name"] = "next";
    next["metadata"]["uid"] = "next-uid";
    next["metadata"]["annotations"] = set["metadata"]["annotations"];
    seen.children.push_back(std::move(next));
    EXPECT_FALSE(plan::workersState(app, seen).settled);
}

TEST(Workers, ANewCountIsNoRollout) {
    auto app = working();
    auto seen = seenWorking(app, 2);
    auto& set = *deployment(seen);
    set["spec"]["replicas"] = 1;
    set["metadata"]["generation"] = 8;
    set["status"]["observedGeneration"] = 7;
    (*find(seen, "ReplicaSet", "rs"))["metadata"]["annotations"] = set["metadata"]["annotations"];
    EXPECT_TRUE(plan::workersState(app, seen).settled);
    set["metadata"]["annotations"]["scalableapp.dev/intent-hash"] = "another";
    EXPECT_FALSE(plan::workersState(app, seen).settled);
}

TEST(Workers, ThatRunAndConsumeNothingAreReported) {
    auto app = working(R"(,"replicas":1)");
    auto seen = seenWorking(app, 1);
    auto reasonAfter = [&](std::chrono::seconds time, int messages, int consumers) {
        auto line = [](const std::string& metric, int value) {
            return "rabbitmq_detailed_queue_" + metric + R"({vhost="/",queue="orders"} )" +
                   std::to_string(value) + "\n";
        };
        answer(seen, "queue/backlog/shop-rabbitmq-0",
               line("messages", messages) + line("messages_unacked", 0) +
                   line("consumers", consumers));
        seen.now += time;
        const auto plan = plan::planApp(app, seen);
        remember(app, plan);
        app.remember(plan.status);
        return api::findCondition(app.status.conditions, "WorkersReady")->reason;
    };
    EXPECT_EQ(reasonAfter(0s, 20, 0), "Serving");
    EXPECT_EQ(reasonAfter(100s, 15, 0), "Serving") << "it fetches single messages";
    EXPECT_EQ(reasonAfter(100s, 15, 0), "NoConsumer");
    EXPECT_EQ(reasonAfter(1s, 15, 1), "Serving");
}

TEST(Workers, ReportTheirBacklogOnlyDuringAChaosRun) {
    const auto app = working(R"(,"replicas":1)");
    auto seen = seenWorking(app, 1);
    answer(seen, "queue/backlog/shop-rabbitmq-0",
           "rabbitmq_detailed_queue_messages{vhost=\"/\",queue=\"orders\"} 20\n");
    EXPECT_TRUE(plan::workersState(app, seen).summary.workers->backlogs.empty());
    seen.chaos.emplace();
    EXPECT_EQ(plan::workersState(app, seen).summary.workers->backlogs.at(0).jobs, 20);
}

TEST(Workers, WithoutAnyRequestGetAWarning) {
    auto seen = seenWorking(working(), 1);
    EXPECT_THAT(plan::workersState(working(), seen).warnings, IsEmpty());
    (*find(seen, "Pod", "worker-0"))["status"]["qosClass"] = "BestEffort";
    EXPECT_THAT(plan::workersState(working(), seen).warnings.at(0).message,
                HasSubstr("`workers[].resources.requests`"));
}

}  // namespace
