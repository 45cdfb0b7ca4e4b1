// The load balancer tier: what it is made of, and that no step of its coming and going leaves the
// public Service without pods.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/common/children.h"
#include "plan/loadbalancer/circuits.h"
#include "plan/objects.h"
#include "plan/simulation.h"

namespace {

using namespace plan_test;
using base::Json;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using namespace std::chrono_literals;

constexpr const char* kBalancedWeb = R"({"image":"shop:1","replicas":4})";
constexpr const char* kBalanced = R"({"loadBalancer":{"algorithm":"LeastConnections"}})";

api::ScalableApp plain() {
    return app(kBalancedWeb);
}
api::ScalableApp balanced(const std::string& spec = kBalanced) {
    return app(kBalancedWeb, spec);
}

std::string entryOf(Simulation& cluster) {
    return (*cluster.find("Service", "shop"))["spec"]["selector"]["scalableapp.dev/tier"];
}

std::string config(Simulation& cluster) {
    return (*cluster.find(
        "Deployment",
        "shop-lb"))["spec"]["template"]["metadata"]["annotations"]["scalableapp.dev/haproxy.cfg"];
}

// Steps until nothing changes; whatever the Service leads to must have pods at every step.
void settleBalanced(Simulation& cluster) {
    for (int i = 0; cluster.step(); ++i) {
        ASSERT_LT(i, 30) << "still changing";
        EXPECT_GT(cluster.available(entryOf(cluster)), 0) << "step " << i;
    }
}

TEST(LoadBalancer, ComesWithAnAlgorithmOrAClauseOnly) {
    for (const char* spec : {"{}", R"({"loadBalancer":{"exposure":"LoadBalancer"}})",
                             R"({"resilience":{"degradation":{}}})"}) {
        Simulation cluster(balanced(spec));
        cluster.settle();
        EXPECT_FALSE(cluster.has("Deployment", "shop-lb")) << spec;
        EXPECT_EQ(condition(cluster.last, "LoadBalancerReady"), nullptr);
    }
    for (const char* spec : {kBalanced, R"({"resilience":{"timeoutSeconds":3}})"}) {
        Simulation cluster(balanced(spec));
        cluster.settle();
        EXPECT_TRUE(cluster.has("Deployment", "shop-lb")) << spec;
        EXPECT_EQ(condition(cluster.last, "LoadBalancerReady")->status, "True");
        EXPECT_EQ(condition(cluster.last, "Ready")->status, "True");
    }
}

TEST(LoadBalancer, IsMadeOfTheseObjects) {
    Simulation cluster(balanced());
    cluster.settle();
    EXPECT_THAT(cluster.names("Service"), ElementsAre("shop", "shop-web"));
    EXPECT_THAT(cluster.names("PodDisruptionBudget"), ElementsAre("shop-lb", "shop-web"));
    EXPECT_EQ((*cluster.find("Service", "shop-web"))["spec"]["clusterIP"], "None");
    const auto& deployment = *cluster.find("Deployment", "shop-lb");
    EXPECT_EQ(deployment["spec"]["replicas"], 2);
    const auto& pod = deployment["spec"]["template"]["spec"];
    EXPECT_EQ(pod["securityContext"]["runAsNonRoot"], true);
    EXPECT_EQ(pod["containers"][0]["securityContext"]["readOnlyRootFilesystem"], true);
    EXPECT_THAT(config(cluster), HasSubstr("_http._tcp.shop-web.ns.svc.cluster.local"));
    EXPECT_THAT(config(cluster), HasSubstr("balance leastconn"));
    EXPECT_EQ(cluster.last.status["loadBalancer"]["entry"], "LoadBalancer");
    EXPECT_EQ(cluster.last.status["loadBalancer"]["summary"], "2/2");
}

TEST(LoadBalancer, ComesAndGoesWithoutAStepThatNobodyServes) {
    Simulation cluster(plain());
    cluster.settle();
    cluster.spec(balanced());
    cluster.step();
    EXPECT_EQ(entryOf(cluster), "web") << "its pods are not there yet";
    settleBalanced(cluster);
    EXPECT_EQ(entryOf(cluster), "loadBalancer");
    cluster.spec(plain());
    cluster.step();
    EXPECT_EQ(entryOf(cluster), "web");
    EXPECT_TRUE(cluster.has("Deployment", "shop-lb")) << "connections are still on their way to it";
    EXPECT_TRUE(cluster.has("Service", "shop-web"));
    settleBalanced(cluster);
    EXPECT_THAT(cluster.names("Deployment"), ElementsAre("shop-web"));
    EXPECT_THAT(cluster.names("Service"), ElementsAre("shop"));
    EXPECT_EQ(condition(cluster.last, "LoadBalancerReady"), nullptr);
    EXPECT_FALSE(cluster.last.status.contains("loadBalancer"));
}

TEST(LoadBalancer, PodsThatNeverGetReadyTakeNoTraffic) {
    Simulation cluster(plain());
    cluster.settle();
    cluster.breakPods("shop-lb");
    cluster.spec(balanced());
    settleBalanced(cluster);
    EXPECT_EQ(entryOf(cluster), "web");
    EXPECT_EQ(condition(cluster.last, "LoadBalancerReady")->status, "False");
    EXPECT_EQ(condition(cluster.last, "WebReady")->status, "True");
    EXPECT_EQ(condition(cluster.last, "Ready")->status, "False");
}

TEST(LoadBalancer, WithoutAnyLeftTheWebPodsAreAskedDirectly) {
    Simulation cluster(balanced());
    cluster.settle();
    cluster.breakPods("shop-lb");
    cluster.settle();
    EXPECT_EQ(entryOf(cluster), "web");
    EXPECT_EQ(cluster.last.status["loadBalancer"]["entry"], "Web");
}

TEST(LoadBalancer, ANewConfigurationIsARolloutAndNoSwitch) {
    Simulation cluster(balanced());
    cluster.settle();
    auto before = config(cluster);
    cluster.spec(balanced(R"({"loadBalancer":{"algorithm":"SourceIPHash"}})"));
    for (int i = 0; cluster.step() && i < 30; ++i) {
        EXPECT_EQ(entryOf(cluster), "loadBalancer");
    }
    EXPECT_NE(config(cluster), before);
    EXPECT_EQ((*cluster.find("Service", "shop"))["spec"]["sessionAffinity"], "ClientIP");
}

TEST(LoadBalancer, AScaleWithinTheSlotsChangesNoConfiguration) {
    Simulation cluster(balanced());
    cluster.settle();
    auto before = config(cluster);
    cluster.spec(app(R"({"image":"shop:1","replicas":5})", kBalanced));
    cluster.settle();
    EXPECT_EQ(config(cluster), before);
}

constexpr const char* kZoned =
    R"({"zones":[{"name":"z1","weight":300},{"name":"z2"}],"loadBalancer":{"algorithm":"WeightedRoundRobin"}})";
constexpr const char* kZ2Drained =
    R"({"zones":[{"name":"z1","weight":300},{"name":"z2","weight":0}],"loadBalancer":{"algorithm":"WeightedRoundRobin"}})";

TEST(LoadBalancer, ADrainedZoneLosesItsTrafficBeforeItsPods) {
    Simulation cluster(balanced(kZoned));
    cluster.settle();
    ASSERT_THAT(config(cluster), HasSubstr("shop-web-z2.ns"));
    cluster.spec(balanced(kZ2Drained));
    bool without = false;
    for (int i = 0; i < 30 && cluster.step(); ++i) {
        EXPECT_GE(cluster.available("web"), 4);
        without = without || config(cluster).find("shop-web-z2.ns") == std::string::npos;
        if (!without) {
            EXPECT_TRUE(cluster.has("Deployment", "shop-web-z2"));
            EXPECT_TRUE(cluster.has("Service", "shop-web-z2"));
        }
    }
    EXPECT_TRUE(without);
    EXPECT_THAT(cluster.names("Deployment"), ElementsAre("shop-lb", "shop-web-z1"));
    EXPECT_THAT(cluster.names("Service"), Not(Contains("shop-web-z2")));
}

// Balancers are moved once for it, not once when it begins and again when it is done.
TEST(LoadBalancer, ADrainIsOneRolloutOfTheBalancers) {
    Simulation cluster(balanced(kZoned));
    cluster.settle();
    auto templateOf = [&] {
        return (*cluster.find("Deployment", "shop-lb"))["spec"]["template"].dump();
    };
    std::vector<std::string> templates{templateOf()};
    for (const char* spec : {kZ2Drained, kZoned}) {
        cluster.spec(balanced(spec));
        for (int i = 0; i < 30 && cluster.step(); ++i) {
            if (templateOf() != templates.back()) {
                templates.push_back(templateOf());
            }
        }
    }
    ASSERT_EQ(templates.size(), 3U);
    EXPECT_NE(templates[1], templates[0]);
    EXPECT_EQ(templates[2], templates[0]);
}

TEST(LoadBalancer, IntoZonesAndBackTheBalancersKnowBothSidesUntilOneServesAlone) {
    Simulation cluster(balanced());
    cluster.settle();
    for (const char* spec : {kZoned, kBalanced}) {
        cluster.spec(balanced(spec));
        cluster.step();
        EXPECT_THAT(config(cluster), HasSubstr("_http._tcp.shop-web.ns"));
        EXPECT_THAT(config(cluster), HasSubstr("_http._tcp.shop-web-z1.ns"));
        settleBalanced(cluster);
        EXPECT_EQ(condition(cluster.last, "Ready")->status, "True");
    }
    EXPECT_THAT(config(cluster), Not(HasSubstr("shop-web-z1")));
}

TEST(LoadBalancer, ZoneChangeAndRemovalAtOnceLoseNothing) {
    Simulation cluster(balanced(kZoned));
    cluster.settle();
    cluster.spec(plain());
    for (int i = 0; i < 30 && cluster.step(); ++i) {
        EXPECT_GE(cluster.available("web"), 4);
        if (entryOf(cluster) == "loadBalancer") {
            EXPECT_TRUE(cluster.has("Deployment", "shop-web-z1"));
        }
    }
    EXPECT_THAT(cluster.names("Deployment"), ElementsAre("shop-web"));
}

TEST(LoadBalancer, OfflineTheServiceLeadsToIt) {
    for (const auto& intent : plan::objectsOf(balanced()).intents) {
        if (intent.object["kind"] == "Service" && intent.object["metadata"]["name"] == "shop") {
            EXPECT_EQ(intent.object["spec"]["selector"]["scalableapp.dev/tier"], "loadBalancer");
        }
    }
}

TEST(LoadBalancer, ExposureIsTheServicesType) {
    Simulation cluster(balanced(R"({"loadBalancer":{"exposure":"LoadBalancer"}})"));
    cluster.settle();
    EXPECT_EQ((*cluster.find("Service", "shop"))["spec"]["type"], "LoadBalancer");
}

// --- a balancer on its way out serves on, and cannot be told any more

Json goingBalancer(const Simulation& cluster, std::chrono::seconds left) {
    return {
        {"apiVersion", "v1"},
        {"kind", "Pod"},
        {"metadata",
         {{"name", "shop-lb-1-going"},
          {"namespace", "ns"},
          {"uid", "going"},
          {"labels", {{"scalableapp.dev/app", "shop"}, {"scalableapp.dev/tier", "loadBalancer"}}},
          {"deletionTimestamp", base::formatTime(cluster.seen.now + left)}}}};
}

void end(Simulation& cluster) {
    std::erase_if(cluster.seen.children, [](const Json& child) {
        return base::textAt(child, "/metadata/uid") == "going";
    });
}

TEST(LoadBalancer, AZoneLeavesAfterTheLastBalancerThatAsksIt) {
    Simulation cluster(balanced(kZoned));
    cluster.settle();
    cluster.spec(balanced(kZ2Drained));
    cluster.seen.children.push_back(goingBalancer(cluster, 45s));
    cluster.settle();
    EXPECT_THAT(config(cluster), Not(HasSubstr("shop-web-z2.ns")));
    EXPECT_TRUE(cluster.has("Deployment", "shop-web-z2"));
    EXPECT_TRUE(cluster.has("Service", "shop-web-z2"));
    end(cluster);
    cluster.settle();
    EXPECT_FALSE(cluster.has("Deployment", "shop-web-z2"));
    EXPECT_FALSE(cluster.has("Service", "shop-web-z2"));
}

TEST(LoadBalancer, OneThatIsNeverGoneIsNotWaitedForBeyondItsGrace) {
    Simulation cluster(balanced(kZoned));
    cluster.settle();
    cluster.spec(balanced(kZ2Drained));
    cluster.seen.children.push_back(goingBalancer(cluster, 45s));
    cluster.settle();
    ASSERT_TRUE(cluster.last.requeueAfter);
    EXPECT_GT(*cluster.last.requeueAfter, 45s);
    EXPECT_LT(*cluster.last.requeueAfter, 46s);
    cluster.pass(46s);
    cluster.settle();
    EXPECT_FALSE(cluster.has("Deployment", "shop-web-z2"));
    EXPECT_FALSE(cluster.last.requeueAfter);
}

TEST(LoadBalancer, NoZoneGivesUpPodsThatABalancerOnItsWayOutAsks) {
    Simulation cluster(balanced(kZ2Drained));
    cluster.settle();
    cluster.spec(balanced(kZoned));
    cluster.seen.children.push_back(goingBalancer(cluster, 45s));
    cluster.settle();
    EXPECT_EQ(cluster.available("web"), 5) << "all that there were, and the new zone's";
    end(cluster);
    cluster.settle();
    EXPECT_EQ(cluster.available("web"), 4);
}

TEST(LoadBalancer, WithTheTierItselfTheZoneLeavesAfterItsBalancersToo) {
    Simulation cluster(balanced(kZoned));
    cluster.settle();
    auto pod = goingBalancer(cluster, 0s);
    pod["metadata"].erase("deletionTimestamp");
    cluster.seen.children.push_back(pod);
    cluster.spec(plain());
    cluster.settle();
    EXPECT_FALSE(cluster.has("Deployment", "shop-lb"));
    EXPECT_TRUE(cluster.has("Deployment", "shop-web-z2")) << "it is not even told to go";
    end(cluster);
    cluster.settle();
    EXPECT_FALSE(cluster.has("Deployment", "shop-web-z2"));
}

// --- a release while balancers are replaced

api::ScalableApp nextRelease(const std::string& spec = kBalanced) {
    return app(R"({"image":"shop:2","replicas":4})", spec);
}

int64_t webDelay(Simulation& cluster) {
    return base::intAt(*cluster.find("Deployment", "shop-web"), "/spec/minReadySeconds")
        .value_or(0);
}

TEST(LoadBalancer, OldWebPodsOutlastABalancerThatIsReplacedInTheSameEdit) {
    Simulation cluster(balanced());
    cluster.settle();
    cluster.spec(nextRelease(R"({"loadBalancer":{"algorithm":"RoundRobin"}})"));
    cluster.step();
    EXPECT_EQ(webDelay(cluster), 12) << "with the template, before a balancer terminates";
    bool wasReady = false;
    for (int i = 0; cluster.step(); ++i) {
        ASSERT_LT(i, 30) << "still changing";
        const bool isReady = condition(cluster.last, "Ready")->status == api::kTrue;
        EXPECT_TRUE(isReady || !wasReady) << "step " << i;
        wasReady = isReady;
    }
    EXPECT_EQ(webDelay(cluster), 0);
}

TEST(LoadBalancer, OldWebPodsOutlastATerminatingBalancerUntilDnsHasTheNewOnes) {
    Simulation cluster(balanced());
    cluster.settle();
    auto pod = goingBalancer(cluster, 90s);
    pod["spec"] =
        Json::parse(R"({"containers":[{"lifecycle":{"preStop":{"sleep":{"seconds":60}}}}]})");
    cluster.seen.children.push_back(pod);
    cluster.settle();
    EXPECT_EQ(webDelay(cluster), 0) << "no web pod is replaced";
    cluster.holdNewPods("web");
    cluster.spec(nextRelease());
    cluster.settle();
    EXPECT_EQ(webDelay(cluster), 32);
    end(cluster);
    cluster.settle();
    EXPECT_EQ(webDelay(cluster), 0);
}

TEST(LoadBalancer, AReleaseIsNotDelayedWhileNoBalancerIsReplaced) {
    for (const auto& before : {balanced(), plain()}) {
        Simulation cluster(before);
        cluster.settle();
        cluster.spec(nextRelease());
        cluster.step();
        EXPECT_EQ(webDelay(cluster), 0);
    }
}

TEST(LoadBalancer, AnUnreadyBalancerDelaysNoRelease) {
    Simulation cluster(balanced());
    cluster.settle();
    cluster.breakPods("loadBalancer");
    cluster.settle();
    cluster.spec(nextRelease());
    cluster.step();
    EXPECT_EQ(webDelay(cluster), 0);
}

TEST(LoadBalancer, TheDelayOfAReleaseLeavesTimeForItsDeadline) {
    Simulation cluster(balanced());
    cluster.settle();
    cluster.spec(
        nextRelease(R"({"progressDeadlineSeconds":60,"loadBalancer":{"algorithm":"RoundRobin"}})"));
    cluster.step();
    EXPECT_EQ(webDelay(cluster), 7);
}

TEST(LoadBalancer, NewResourcesAloneDelayNoWebPod) {
    Simulation cluster(balanced());
    cluster.settle();
    cluster.spec(app(R"({"image":"shop:1","replicas":4,"resources":{"requests":{"cpu":"300m"}}})",
                     R"({"loadBalancer":{"algorithm":"RoundRobin"}})"));
    cluster.step();
    EXPECT_EQ(webDelay(cluster), 0);
}

TEST(LoadBalancer, WebPodsThatWaitForTheDelayCountAsServing) {
    Simulation cluster(balanced());
    cluster.settle();
    (*cluster.find("Deployment", "shop-web"))["status"]["availableReplicas"] = 2;
    cluster.step();
    EXPECT_EQ(condition(cluster.last, "WebReady")->status, api::kTrue);
}

// --- what a person may say of its pods

Json podOf(const std::string& loadBalancer) {
    Simulation cluster(
        balanced(R"({"loadBalancer":{"algorithm":"RoundRobin",)" + loadBalancer + "}}"));
    cluster.settle();
    return (*cluster.find("Deployment", "shop-lb"))["spec"]["template"];
}

nlohmann::json resourcesFor(const std::string& resources) {
    return podOf(R"("resources":)" + resources)["spec"]["containers"][0]["resources"];
}

TEST(LoadBalancer, ResourcesThatAreNotGivenStandAgainstNoneThatAre) {
    auto expect = [](const char* given, const char* made) {
        EXPECT_EQ(resourcesFor(given), nlohmann::json::parse(made)) << given;
    };
    expect("{}",
           R"({"requests":{"cpu":"100m","memory":"64Mi"},"limits":{"cpu":"2","memory":"2Gi"}})");
    expect(R"({"requests":{"cpu":"1"}})",
           R"({"requests":{"cpu":"1","memory":"64Mi"},"limits":{"cpu":"2","memory":"2Gi"}})");
    expect(R"({"requests":{"memory":"3Gi"}})",
           R"({"requests":{"cpu":"100m","memory":"3Gi"},"limits":{"cpu":"2","memory":"3Gi"}})");
    expect(R"({"requests":{"cpu":"3"}})",
           R"({"requests":{"cpu":"3","memory":"64Mi"},"limits":{"cpu":"3","memory":"2Gi"}})");
    expect(R"({"limits":{"memory":"32Mi"}})",
           R"({"requests":{"cpu":"100m"},"limits":{"cpu":"2","memory":"32Mi"}})");
    expect(R"({"limits":{"cpu":"1","memory":"1Gi"}})", R"({"limits":{"cpu":"1","memory":"1Gi"}})");
}

TEST(LoadBalancer, HasTheScriptOfRetriesWhenTheyWaitOnly) {
    for (const auto& [retry, has] : {std::pair{R"({"retry":{}})", true},
                                     {R"({"retry":{"baseMilliseconds":0}})", false},
                                     {R"({"timeoutSeconds":3})", false}}) {
        Simulation cluster(balanced(std::string(R"({"resilience":)") + retry + "}"));
        cluster.settle();
        const auto& pod = (*cluster.find("Deployment", "shop-lb"))["spec"]["template"];
        EXPECT_EQ(pod["metadata"]["annotations"].contains("scalableapp.dev/retry.lua"), has);
        bool mounted = false;
        for (const auto& item : pod["spec"]["volumes"][0]["downwardAPI"]["items"]) {
            mounted = mounted || item["path"] == "retry.lua";
        }
        EXPECT_EQ(mounted, has) << retry;
        EXPECT_EQ(config(cluster).find("/etc/scalableapp/retry.lua") != std::string::npos, has);
    }
}

TEST(LoadBalancer, OverridesReachItsPodsButNotItsConfigurationOrItsLabels) {
    auto pod = podOf(R"("overrides":{"nodeSelector":{"edge":"yes"},
        "annotations":[{"name":"scalableapp.dev/haproxy.cfg","value":"mine"},
                       {"name":"team","value":"blue"}],
        "podTemplatePatch":"{\"metadata\":{\"labels\":{\"scalableapp.dev/tier\":\"x\"}},)"
                     R"(\"spec\":{\"priorityClassName\":\"high\"}}"})");
    EXPECT_EQ(pod["spec"]["nodeSelector"]["edge"], "yes");
    EXPECT_EQ(pod["spec"]["priorityClassName"], "high");
    EXPECT_EQ(pod["metadata"]["annotations"]["team"], "blue");
    EXPECT_EQ(pod["metadata"]["labels"]["scalableapp.dev/tier"], "loadBalancer");
    EXPECT_THAT(pod["metadata"]["annotations"]["scalableapp.dev/haproxy.cfg"].get<std::string>(),
                HasSubstr("frontend public"));
}

TEST(LoadBalancer, APatchThatDoesNotApplyIsNamedAndWhatWasThereServes) {
    Simulation cluster(balanced());
    cluster.settle();
    auto before = config(cluster);
    cluster.spec(balanced(R"({"loadBalancer":{"algorithm":"RoundRobin",
        "overrides":{"podTemplatePatch":"{\"a\":1}"}}})"));
    cluster.settle();
    EXPECT_THAT(condition(cluster.last, "Ready")->message,
                HasSubstr("loadBalancer: InvalidPatch: `overrides.podTemplatePatch` has \"a\""));
    EXPECT_EQ(config(cluster), before);
    EXPECT_EQ(entryOf(cluster), "loadBalancer");
    ASSERT_EQ(cluster.last.refusals.size(), 1U);
    EXPECT_THAT(cluster.last.refusals[0], HasSubstr("loadBalancer: InvalidPatch"));
}

// --- the circuit breaker's state

constexpr const char* kBreaker = R"({"resilience":{"circuitBreaker":{}}})";

TEST(Circuit, IsAConditionAndAnEventAtEachTurn) {
    Simulation cluster(balanced(kBreaker));
    setCircuitAnswer(cluster.seen, "a", 0);
    setCircuitAnswer(cluster.seen, "b", 0);
    cluster.settle();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->status, "False");
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->reason, "Closed");
    setCircuitAnswer(cluster.seen, "b", 2);
    cluster.step();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->status, "True");
    EXPECT_THAT(condition(cluster.last, "CircuitOpen")->message,
                HasSubstr("1 of 2 load balancers respond instead of the web tier"));
    ASSERT_EQ(cluster.last.events.size(), 1U);
    EXPECT_EQ(cluster.last.events[0].reason, "CircuitOpened");
    EXPECT_TRUE(cluster.last.events[0].warning);
    cluster.step();
    EXPECT_THAT(cluster.last.events, IsEmpty());
    setCircuitAnswer(cluster.seen, "b", 1);
    cluster.step();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->reason, "HalfOpen");
    EXPECT_THAT(cluster.last.events, IsEmpty());
    setCircuitAnswer(cluster.seen, "b", 0);
    cluster.step();
    ASSERT_EQ(cluster.last.events.size(), 1U);
    EXPECT_EQ(cluster.last.events[0].reason, "CircuitClosed");
    EXPECT_FALSE(cluster.last.events[0].warning);
}

TEST(Circuit, StandsWhileNobodyCanBeAsked) {
    Simulation cluster(balanced(kBreaker));
    cluster.settle();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen"), nullptr);
    setCircuitAnswer(cluster.seen, "a", 2);
    cluster.step();
    cluster.seen.answers.clear();
    cluster.step();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->status, "True");
    EXPECT_THAT(cluster.last.events, IsEmpty());
}

TEST(Circuit, OfBalancersThatAreSilentForLongIsUnknownAndSaysWhatToDo) {
    Simulation cluster(balanced(kBreaker));
    setCircuitAnswer(cluster.seen, "a", 2);
    cluster.settle();
    isSilent(cluster.seen, "a", 30s);
    isSilent(cluster.seen, "b", 30s);
    cluster.step();
    auto silent = *condition(cluster.last, "CircuitOpen");
    EXPECT_EQ(silent.status, "Unknown");
    EXPECT_EQ(silent.reason, "BalancersSilent");
    EXPECT_THAT(silent.message,
                HasSubstr("2 of 2 load balancers do not answer the operator on port "
                          "8404: allow that in your NetworkPolicies"));
    EXPECT_THAT(cluster.last.events, IsEmpty()) << "nobody knows that it closed";
    // Asked anew, after an operator's restart: not long enough to say so.
    isSilent(cluster.seen, "a", 20s);
    isSilent(cluster.seen, "b", 20s);
    EXPECT_FALSE(cluster.step()) << "what was known stands";
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->status, "Unknown");
    setCircuitAnswer(cluster.seen, "a", 0);
    cluster.step();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->reason, "Closed");
}

TEST(Circuit, WithSomeSilentIsOpenWhereOneIsAndElseUnknown) {
    Simulation cluster(balanced(kBreaker));
    setCircuitAnswer(cluster.seen, "a", 0);
    isSilent(cluster.seen, "b", 30s);
    cluster.settle();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->status, "Unknown");
    EXPECT_THAT(condition(cluster.last, "CircuitOpen")->message,
                HasSubstr("1 of 2 load balancers does not answer"));
    setCircuitAnswer(cluster.seen, "a", 2);
    cluster.step();
    EXPECT_EQ(condition(cluster.last, "CircuitOpen")->status, "True");
}

TEST(Circuit, NeedsNoRequeueAndGoesWithItsBreaker) {
    Simulation with(balanced(kBreaker));
    with.settle();
    EXPECT_FALSE(with.last.requeueAfter);
    setCircuitAnswer(with.seen, "a", 2);
    with.step();
    with.spec(balanced());
    with.settle();
    EXPECT_EQ(condition(with.last, "CircuitOpen"), nullptr);
}

Json balancerPod(const std::string& name, const std::string& tier, const char* ready) {
    return {{"kind", "Pod"},
            {"metadata", {{"name", name}, {"labels", {{"scalableapp.dev/tier", tier}}}}},
            {"status",
             {{"podIP", "10.0.0.1"},
              {"conditions", Json::array({{{"type", "Ready"}, {"status", ready}}})}}}};
}

TEST(Circuit, OnlyReadyBalancersOfAnAppWithABreakerAreAsked) {
    const plan::Observed seen{.children = {balancerPod("lb", "loadBalancer", "True"),
                                           balancerPod("new", "loadBalancer", "False"),
                                           balancerPod("web", "web", "True")},
                              .now = clockStart()};
    EXPECT_THAT(plan::circuitPolls(balanced(), seen), IsEmpty());
    auto questions = plan::circuitPolls(balanced(kBreaker), seen);
    ASSERT_EQ(questions.size(), 1U);
    EXPECT_EQ(questions[0].id, "loadBalancer/circuit/lb");
    EXPECT_EQ(questions[0].address, "10.0.0.1");
    EXPECT_EQ(questions[0].port, 8404);
    EXPECT_EQ(questions[0].path, "/circuit");
    EXPECT_EQ(questions[0].within, 1s) << "a silent one holds nothing up";
}

}  // namespace
