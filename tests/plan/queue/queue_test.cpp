// The message queue: what it is made of, that there is never a second cluster, and how it does.
#include "plan/queue/queue.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/queue/brokers.h"

namespace {

using namespace plan_test;
using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

std::vector<std::string> names(const plan::Plan& plan, const std::string& kind) {
    std::vector<std::string> out;
    for (const auto& intent : plan.intents) {
        if (intent.object["kind"] == kind) {
            out.push_back(intent.object["metadata"]["name"]);
        }
    }
    return out;
}

std::vector<std::string> notes(const plan::Plan& plan) {
    std::vector<std::string> out;
    for (const auto& note : plan.annotations) {
        if (note.name != "shop-web") {
            out.push_back(note.name + " " + note.annotation);
        }
    }
    return out;
}

TEST(Queue, IsMadeOfTheseObjects) {
    auto plan = plan::planApp(queued(), {.children = {}, .now = clockStart()});
    EXPECT_THAT(names(plan, "StatefulSet"), ElementsAre("shop-rabbitmq"));
    EXPECT_THAT(names(plan, "Service"), ElementsAre("shop-queue", "shop-rabbitmq-0",
                                                    "shop-rabbitmq-1", "shop-rabbitmq-2", "shop"));
    EXPECT_THAT(names(plan, "NetworkPolicy"), ElementsAre("shop-rabbitmq"));
    const Json set = object(plan, "StatefulSet");
    const Json& pod = set["spec"]["template"]["spec"];
    EXPECT_EQ(pod["securityContext"]["runAsNonRoot"], true);
    EXPECT_EQ(pod["automountServiceAccountToken"], false);
    EXPECT_EQ(pod["containers"][0]["securityContext"]["readOnlyRootFilesystem"], true);
    EXPECT_EQ(set["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"], "Retain");
}

TEST(Queue, ProgramsGetItsAddressAndNoPlanHasAPassword) {
    auto plan = plan::planApp(queued(), {.children = {}, .now = clockStart()});
    ASSERT_EQ(plan.secrets.size(), 2U);
    const Json& binding = plan.secrets[1].object;
    EXPECT_EQ(binding["metadata"]["name"], "shop-queue");
    EXPECT_EQ(binding["stringData"]["uri"], "amqp://app:${password:queue}@shop-queue.ns.svc:5672");
    const Json web = object(plan, "Deployment")["spec"]["template"]["spec"]["containers"][0];
    for (const auto& variable : web["env"]) {
        if (variable["name"] == "QUEUE_URL") {
            EXPECT_EQ(variable["valueFrom"]["secretKeyRef"]["name"], "shop-queue");
            return;
        }
    }
    FAIL() << "web pods have no QUEUE_URL";
}

TEST(Queue, IsConfiguredInProportionToItsMemory) {
    auto settings = [](const char* memory) {
        auto app = queued(std::string(R"({"resources":{"limits":{"memory":")") + memory + "\"}}}");
        auto plan = plan::planApp(app, {.children = {}, .now = clockStart()});
        return object(plan, "StatefulSet")["spec"]["template"]["metadata"]["annotations"]
                                          ["scalableapp.dev/settings.conf"]
                                              .get<std::string>();
    };
    EXPECT_THAT(settings("2Gi"), HasSubstr("vm_memory_high_watermark.absolute = 1024MiB\n"));
    EXPECT_THAT(settings("1G"), HasSubstr("vm_memory_high_watermark.absolute = 476MiB\n"));
    EXPECT_THAT(settings("256Mi"), HasSubstr("vm_memory_high_watermark.absolute = 192MiB\n"))
        << "an idle broker uses more than half of it";
}

TEST(Queue, HasAsManySchedulersAsCpus) {
    for (const auto& [resources, schedulers] :
         {std::pair("{}", "+S 2:2 "), std::pair(R"({"requests":{"cpu":"5500m"}})", "+S 6:6 "),
          std::pair(R"({"limits":{"cpu":"500m"}})", "+S 1:1 ")}) {
        auto app = queued(std::string(R"({"resources":)") + resources + "}");
        EXPECT_THAT(base::dumpJson(object(plan::planApp(app, {}), "StatefulSet")),
                    HasSubstr(schedulers));
    }
}

TEST(Queue, HasLimitsThatAreNotBelowItsRequests) {
    auto limits = [](const char* queue) {
        return object(
            plan::planApp(queued(queue), {}),
            "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"];
    };
    EXPECT_EQ(limits("{}"), Json({{"cpu", "2"}, {"memory", "512Mi"}}));
    EXPECT_EQ(limits(R"({"resources":{"requests":{"cpu":"2500m","memory":"1Gi"}}})"),
              Json({{"cpu", "3"}, {"memory", "1Gi"}}));
}

TEST(Queue, ASmallBrokerKeepsRunningWithAWarning) {
    auto app = queued(R"({"resources":{"limits":{"memory":"256Mi"}}})");
    auto seen = seenWith(app, 3);
    declared(seen, app);
    auto plan = plan::planApp(app, seen);
    EXPECT_EQ(condition(plan, "QueueReady")->status, "True");
    EXPECT_THAT(condition(plan, "QueueReady")->message,
                HasSubstr("raise `queue.resources.limits.memory` to 512Mi"));
}

TEST(Queue, TakesParametersAndOverrides) {
    auto app = queued(R"({"parameters":[{"name":"log.console.level","value":"warning"}],
                          "overrides":{"nodeSelector":{"disk":"ssd"},"imagePullSecrets":[{"name":"pull"}]}})");
    const Json pod = object(plan::planApp(app, {}), "StatefulSet")["spec"]["template"];
    auto settings = base::textAt(pod, "/metadata/annotations/scalableapp.dev~1settings.conf");
    EXPECT_THAT(settings, HasSubstr("\nlog.console.level = warning\n"));
    EXPECT_THAT(settings, Not(HasSubstr("level = info")));
    EXPECT_EQ(base::textAt(pod, "/spec/nodeSelector/disk"), "ssd");
    EXPECT_EQ(base::textAt(pod, "/spec/imagePullSecrets/0/name"), "pull");
}

TEST(Queue, SpreadIsRelaxedForABrokerThatItKeepsFromItsData) {
    auto relaxed = [](bool member, const char* why) {
        auto seen = seenWith(queued(), 2);
        (*find(seen, "Pod", "shop-rabbitmq-0"))["spec"]["nodeName"] = "old";
        (*find(seen, "Pod", "shop-rabbitmq-1"))["spec"]["nodeName"] = "old";
        *find(seen, "PersistentVolumeClaim", "data-shop-rabbitmq-2") = claimOf(2, member);
        (*find(seen, "Pod", "shop-rabbitmq-2"))["status"] = {
            {"phase", "Pending"},
            {"conditions",
             Json::array({{{"type", "PodScheduled"}, {"status", "False"}, {"message", why}}})}};
        std::vector<std::string> out;
        for (const auto& patch : plan::planApp(queued(), seen).patches) {
            out.push_back(patch.name);
        }
        return out;
    };
    constexpr const char* kSpread = "1 node(s) didn't match pod topology spread constraints";
    EXPECT_THAT(relaxed(true, kSpread), ElementsAre("shop-rabbitmq-0", "shop-rabbitmq-1"));
    EXPECT_THAT(relaxed(false, kSpread), IsEmpty()) << "a new broker waits for a node of its own";
    EXPECT_THAT(relaxed(true, "2 Insufficient memory"), IsEmpty());
}

TEST(Queue, TooLittleMemoryIsRefusedWithTheRemedy) {
    auto app = queued(R"({"resources":{"limits":{"memory":"100Mi"}}})");
    auto plan = plan::planApp(app, {.children = {}, .now = clockStart()});
    EXPECT_THAT(plan.refusals, ElementsAre(HasSubstr("give it 512Mi or more")));
    EXPECT_THAT(names(plan, "StatefulSet"), IsEmpty());
    EXPECT_EQ(plan.secrets.size(), 2U) << "web pods cannot start without the binding";
}

TEST(Queue, RequiresZoneLabelsOnlyWhereTheSpecNamesZones) {
    auto required = [](const char* spec) {
        auto set = object(plan::planApp(queued("{}", spec), {}), "StatefulSet");
        std::vector<std::string> out;
        for (const auto& one : set["spec"]["template"]["spec"]["topologySpreadConstraints"]) {
            if (one["whenUnsatisfiable"] == "DoNotSchedule") {
                out.push_back(one["topologyKey"]);
            }
        }
        return out;
    };
    EXPECT_THAT(required("{}"), ElementsAre("kubernetes.io/hostname"));
    EXPECT_THAT(required(R"({"zones":[{"name":"z1"},{"name":"z2"}]})"),
                ElementsAre("topology.kubernetes.io/zone", "kubernetes.io/hostname"));
}

TEST(Queue, ACorrectionReachesAllBrokersAtOnceOnlyWhenNoneCanStart) {
    auto replaced = [](int ready, const char* waiting) {
        auto seen = seenWith(queued(), ready);
        (*find(seen, "StatefulSet"))["status"]["updateRevision"] = "corrected";
        (*find(seen, "Pod", "shop-rabbitmq-2"))["status"]["containerStatuses"] =
            Json::array({{{"state", {{"waiting", {{"reason", waiting}}}}}}});
        return plan::planApp(queued(), seen).removals.size();
    };
    EXPECT_EQ(replaced(0, "ImagePullBackOff"), 3U);
    EXPECT_EQ(replaced(0, "ContainerCreating"), 1U);
    EXPECT_EQ(replaced(2, "ImagePullBackOff"), 1U);
}

// A letter for each broker: `o` is outdated, `n` is new, and a capital is ready. `-` has no pod.
std::string brokersDeletedOf(const std::string& brokers, int available) {
    auto seen = seenWith(queued(), 3);
    (*find(seen, "StatefulSet"))["status"].update(
        {{"updateRevision", "new"}, {"availableReplicas", available}});
    std::erase_if(seen.children, [](const Json& child) { return child["kind"] == "Pod"; });
    int number = 0;
    for (const char state : brokers) {
        auto pod = broker(number++, state == 'O' || state == 'N');
        pod["metadata"]["labels"]["controller-revision-hash"] =
            state == 'N' || state == 'n' ? "new" : "old";
        if (state != '-') {
            seen.children.push_back(std::move(pod));
        }
    }
    std::string out;
    for (const auto& removal : plan::planApp(queued(), seen).removals) {
        out += removal.name.back();
    }
    return out;
}

TEST(Queue, AReadyBrokerRestartsOnlyWhileAllAreAvailable) {
    EXPECT_EQ(object(plan::planApp(queued(), {}), "StatefulSet")["spec"]["updateStrategy"]["type"],
              "OnDelete");
    EXPECT_EQ(brokersDeletedOf("OOO", 3), "2");
    EXPECT_EQ(brokersDeletedOf("OON", 2), "") << "it has only just become ready";
    EXPECT_EQ(brokersDeletedOf("OON", 3), "1");
    EXPECT_EQ(brokersDeletedOf("nOO", 3), "") << "the StatefulSet's status is late";
    EXPECT_EQ(brokersDeletedOf("-OO", 3), "");
    EXPECT_EQ(brokersDeletedOf("NNN", 3), "");
}

TEST(Queue, AnUnreadyBrokerGetsANewTemplateFirstUnlessThatHasNotWorked) {
    EXPECT_EQ(brokersDeletedOf("oOO", 2), "0");
    EXPECT_EQ(brokersDeletedOf("oON", 2), "0");
    EXPECT_EQ(brokersDeletedOf("oOn", 1), "");
    EXPECT_EQ(brokersDeletedOf("oO-", 1), "");
    EXPECT_EQ(brokersDeletedOf("oon", 0), "");
    EXPECT_EQ(brokersDeletedOf("ono", 0), "2") << "a revert, and no broker is ready alone";
}

// --- one cluster

TEST(Queue, TheFirstBrokerMayFoundAClusterWhereThereIsNone) {
    auto app = queued();
    auto plan = plan::planApp(app, seenWith(app, 0));
    EXPECT_THAT(notes(plan), ElementsAre("shop-rabbitmq-0 scalableapp.dev/may-found"));
}

TEST(Queue, ADiskRemembersThatItsBrokerIsAMember) {
    auto app = queued();
    auto seen = seenWith(app, 1);
    *find(seen, "PersistentVolumeClaim", "data-shop-rabbitmq-0") = claimOf(0, false);
    EXPECT_THAT(notes(plan::planApp(app, seen)),
                ElementsAre("data-shop-rabbitmq-0 scalableapp.dev/queue-member"));
}

TEST(Queue, WhoLostItsDiskMayNotFoundASecondCluster) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    *find(seen, "Pod", "shop-rabbitmq-0") = broker(0, false);
    *find(seen, "PersistentVolumeClaim", "data-shop-rabbitmq-0") = claimOf(0, false);
    EXPECT_THAT(notes(plan::planApp(app, seen)), IsEmpty());
}

TEST(Queue, ASingleBrokerDoesNotStartOnTheDiskOfThree) {
    auto three = queued();
    auto seen = seenWith(three, 3);
    auto one = queued(R"({"replicas":1})");
    auto plan = plan::planApp(one, seen);
    EXPECT_THAT(plan.refusals, ElementsAre(HasSubstr("set it to 3")));
    EXPECT_THAT(plan.removals, IsEmpty());
}

// --- its volumes

TEST(Queue, VolumesGrowAndTheirStatefulSetStaysAsItWas) {
    auto seen = seenWith(queued(), 3);
    auto& claim = *find(seen, "PersistentVolumeClaim", "data-shop-rabbitmq-1");
    claim["spec"]["resources"]["requests"]["storage"] = "5Gi";
    claim["status"]["phase"] = "Bound";
    auto larger = queued(R"({"storage":{"sizeGiB":8}})");
    auto plan = plan::planApp(larger, seen);
    ASSERT_EQ(plan.patches.size(), 1U);
    EXPECT_EQ(plan.patches[0].name, "data-shop-rabbitmq-1");
    EXPECT_EQ(plan.patches[0].operations[1]["value"], "8Gi");
    const Json set = object(plan, "StatefulSet");
    EXPECT_EQ(set["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"],
              "5Gi");
    seen.refusedPatches["queue"] = "only dynamically provisioned pvc can be resized";
    plan = plan::planApp(larger, seen);
    EXPECT_THAT(plan.patches, IsEmpty());
    EXPECT_THAT(condition(plan, "Ready")->message, HasSubstr("allowVolumeExpansion"));
}

// --- how it does

TEST(Queue, IsReadyWithAMajorityAndEveryQueue) {
    auto app = queued();
    for (int ready : {0, 1, 2, 3}) {
        auto seen = seenWith(app, ready);
        declared(seen, app);
        auto plan = plan::planApp(app, seen);
        EXPECT_EQ(condition(plan, "QueueReady")->status, ready >= 2 ? "True" : "False") << ready;
        EXPECT_EQ(plan.status["queue"]["summary"], std::to_string(ready) + "/3");
    }
}

TEST(Queue, WithoutAnAnswerWhatWasKnownOfTheSameSpecStands) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    EXPECT_EQ(condition(plan::planApp(app, seen), "QueueReady")->status, "False");
    declared(seen, app);
    remember(app, plan::planApp(app, seen));
    seen.answers.clear();
    EXPECT_EQ(condition(plan::planApp(app, seen), "QueueReady")->status, "True");
    app.generation = 2;
    EXPECT_EQ(condition(plan::planApp(app, seen), "QueueReady")->status, "False");
}

TEST(Queue, ItsPrimaryIsTheOnlyBrokerThatReportsTheFirstQueue) {
    auto app = queued(R"({"queues":[{"name":"orders"},{"name":"mails"}]})");
    auto seen = seenWith(app, 3);
    declared(seen, app);
    auto primary = [&] {
        return base::textAt(plan::planApp(app, seen).status, "/queue/primary", "none");
    };
    leads(seen, 0, "mails");
    EXPECT_EQ(primary(), "none");
    EXPECT_EQ(plan::planApp(app, seen).pollEvery.at("queue"), std::chrono::seconds(2));
    leads(seen, 2, "orders");
    EXPECT_EQ(primary(), "shop-rabbitmq-2");
    leads(seen, 1, "orders");
    EXPECT_EQ(primary(), "none");
}

TEST(Queue, AtRestNothingIsWritten) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    declared(seen, app);
    auto plan = plan::planApp(app, seen);
    EXPECT_THAT(notes(plan), IsEmpty());
    EXPECT_THAT(plan.commands, IsEmpty());
    EXPECT_THAT(plan.secrets, IsEmpty());
}

TEST(Queue, RunningBrokersKeepTheirTemplateUntilAFieldOfTheirPodsChanges) {
    constexpr const char* kScript = "/spec/template/metadata/annotations/scalableapp.dev~1start.sh";
    auto keeps = [&](const api::ScalableApp& before, const api::ScalableApp& after) {
        auto seen = seenWith(before, 1);
        auto& set = *find(seen, "StatefulSet");
        set[Json::json_pointer(kScript)] = "of an older operator";
        set["metadata"]["annotations"]["scalableapp.dev/template-hash"] = "older";
        return base::textAt(object(plan::planApp(after, seen), "StatefulSet"), kScript) ==
               "of an older operator";
    };
    for (const char* same :
         {"{}", R"({"queues":[{"name":"other","maxLength":5}]})", R"({"storage":{"sizeGiB":9}})"}) {
        EXPECT_TRUE(keeps(queued(), queued(same))) << same;
    }
    for (const char* other :
         {R"({"image":"rabbitmq:4.3.99"})", R"({"resources":{"limits":{"memory":"1Gi"}}})",
          R"({"parameters":[{"name":"heartbeat","value":"30"}]})",
          R"({"overrides":{"nodeSelector":{"disk":"ssd"}}})"}) {
        EXPECT_FALSE(keeps(queued(), queued(other))) << other;
    }
    EXPECT_FALSE(keeps(queued(R"({"replicas":1})"), queued()));
    EXPECT_FALSE(keeps(queued(), queued("{}", R"({"zones":[{"name":"z1"},{"name":"z2"}]})")));
}

TEST(Queue, ATerminatingBrokerIsNotPolled) {
    auto seen = seenWith(queued(), 3);
    (*find(seen, "Pod", "shop-rabbitmq-0"))["metadata"]["deletionTimestamp"] =
        "2026-01-01T00:00:00Z";
    auto questions = plan::queueTier().polls(queued(), seen);
    ASSERT_THAT(questions, Not(IsEmpty()));
    for (const auto& question : questions) {
        EXPECT_NE(question.address, "10.0.0.0") << question.id;
    }
}

TEST(Queue, ABacklogReportThatIsCutOffIsNamed) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    declared(seen, app);
    leads(seen, 0, "orders");
    seen.answers["queue/backlog/shop-rabbitmq-0"].tooLong = true;
    EXPECT_THAT(condition(plan::planApp(app, seen), "QueueReady")->message,
                HasSubstr("too many queues"));
}

TEST(Queue, ItsDataStaysWhenItGoes) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    auto plan = plan::planApp(plan_test::app(), seen);
    std::vector<std::string> removed;
    for (const auto& removal : plan.removals) {
        removed.push_back(removal.kind);
    }
    EXPECT_THAT(removed, testing::Contains("StatefulSet"));
    EXPECT_THAT(removed, Not(testing::Contains("PersistentVolumeClaim")));
    EXPECT_EQ(condition(plan, "QueueReady"), nullptr);
}

}  // namespace
