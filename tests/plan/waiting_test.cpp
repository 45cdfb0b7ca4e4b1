// What those see who wait for an application: `kubectl wait`, `helm --wait` and GitOps tools, which
// read conditions as kstatus does (sigs.k8s.io/cli-utils, pkg/kstatus: Stalled is Failed,
// Reconciling is InProgress, Ready other than True is InProgress, all else is Current).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/simulation.h"

namespace {

using namespace plan_test;

std::string kstatus(const plan::Plan& plan, const api::ScalableApp& app) {
    if (base::intAt(plan.status, "/observedGeneration") != app.generation) {
        return "InProgress";
    }
    auto is = [&](const char* type, const char* status) {
        auto found = condition(plan, type);
        return found != nullptr && found->status == status;
    };
    if (is("Stalled", "True")) {
        return "Failed";
    }
    return is("Reconciling", "True") || !is("Ready", "True") ? "InProgress" : "Current";
}

struct State {
    const char* name;
    const char* web;
    const char* more;
    int ready;            // pods
    const char* waiting;  // the reason of those that are not
    int after;            // seconds that it has been so
    const char* expected;
};

class Waiting : public testing::TestWithParam<State> {};

TEST_P(Waiting, EndsWhenItIsDoneOrCannotBe) {
    auto spec = app(GetParam().web, GetParam().more);
    auto seen = seenAfter(app(R"({"image":"shop:1","replicas":2})"), GetParam().ready);
    if (*GetParam().waiting != '\0') {
        setStates(seen,
                  {{"state",
                    {{"waiting", {{"reason", GetParam().waiting}, {"message", "x: not found"}}}}}});
    }
    auto plan = plan::planApp(spec, seen);
    remember(spec, plan);
    seen.now += std::chrono::seconds(GetParam().after);
    EXPECT_EQ(kstatus(plan::planApp(spec, seen), spec), GetParam().expected);
}

constexpr const char* kGood = R"({"image":"shop:1","replicas":2})";

INSTANTIATE_TEST_SUITE_P(
    All, Waiting,
    testing::Values(
        State{"Good", kGood, "{}", 2, "", 0, "Current"},
        State{"Starting", kGood, "{}", 0, "ContainerCreating", 0, "InProgress"},
        State{"StartingForTooLong", kGood, "{}", 0, "ContainerCreating", 601, "Failed"},
        State{"WrongImage", kGood, "{}", 0, "ErrImagePull", 0, "InProgress"},
        State{"WrongImageForTooLong", kGood, "{}", 0, "ErrImagePull", 601, "Failed"},
        State{"MissingSecret", kGood, "{}", 0, "CreateContainerConfigError", 0, "Failed"},
        State{"NotAppliedYet", R"({"image":"shop:2","replicas":2})", "{}", 2, "", 0, "InProgress"},
        State{"InvalidPatch",
              R"({"image":"shop:1","replicas":2,"overrides":{"podTemplatePatch":"{"}})", "{}", 2,
              "", 0, "Failed"},
        State{"PathShadowed", kGood,
              R"({"cdn":{"paths":[{"match":"/*","ttlSeconds":1},{"match":"/a","ttlSeconds":1}]}})",
              2, "", 0, "Failed"},
        State{"GatewayAPIMissing", kGood,
              R"({"loadBalancer":{"exposure":"Gateway","host":"shop.example"}})", 2, "", 0,
              "Failed"},
        State{"OnlyObserved", kGood, R"({"management":"Observe"})", 2, "", 0, "Current"},
        State{"OnlyObservedAndDifferent", R"({"image":"shop:2","replicas":2})",
              R"({"management":"Observe"})", 2, "", 601, "InProgress"}),
    [](const auto& one) { return std::string(one.param.name); });

// What befalls a cluster that carries plans out, beside or in front of the web pods.
struct Mishap {
    const char* reason;  // that a condition gives for it
    const char* spec;
    void (*befall)(Simulation& cluster);
    int after;  // seconds that it has been so
    const char* expected;
};

class WaitingThrough : public testing::TestWithParam<Mishap> {};

TEST_P(WaitingThrough, EndsWhenItIsDoneOrCannotBe) {
    Simulation cluster(app(kGood, GetParam().spec));
    GetParam().befall(cluster);
    cluster.settle();
    cluster.pass(std::chrono::seconds(GetParam().after));
    cluster.settle();
    EXPECT_EQ(kstatus(cluster.last, cluster.app), GetParam().expected);
    EXPECT_THAT(base::dumpJson(cluster.last.status),
                testing::HasSubstr(std::string("\"reason\":\"") + GetParam().reason + "\""));
}

void neverStartBalancers(Simulation& cluster) {
    cluster.breakPods("shop-lb");
}

void silenceAnEdge(Simulation& cluster) {
    cluster.silence("cdn");
}

// No edge is ready before its first answer: those that wait for it know why.
void cutOffTheOrigin(Simulation& cluster) {
    cluster.breakPods("shop-edge");
    cluster.settle();
    setEdgeAnswer(cluster.seen, nameOfObject(*cluster.pods("cdn").at(0)), "", {false});
}

void loseTheCertificate(Simulation& cluster) {
    cluster.seen.environment.tlsSecret = plan::Presence::Missing;
}

void loseAZone(Simulation& cluster) {
    cluster.settle();
    cluster.breakPods("shop-web-z2");
}

constexpr const char* kWithBalancers = R"({"loadBalancer":{"algorithm":"RoundRobin"}})";
constexpr const char* kWithEdges = R"({"cdn":{"paths":[{"match":"/a","ttlSeconds":1}]}})";
constexpr const char* kOfElsewhere =
    R"({"cdn":{"paths":[{"match":"/a","ttlSeconds":1}],"origins":[{"name":"b","host":"b.example"}]}})";
constexpr const char* kWithCertificate =
    R"({"loadBalancer":{"exposure":"Ingress","host":"shop.example","tlsSecretName":"shop-tls"}})";
constexpr const char* kInTwoZones = R"({"zones":[{"name":"z1"},{"name":"z2"}]})";

INSTANTIATE_TEST_SUITE_P(
    All, WaitingThrough,
    testing::Values(Mishap{"WaitingForPods", kWithBalancers, neverStartBalancers, 0, "InProgress"},
                    Mishap{"WaitingForPods", kWithBalancers, neverStartBalancers, 601, "Failed"},
                    Mishap{"Purging", kWithEdges, silenceAnEdge, 0, "InProgress"},
                    Mishap{"Purging", kWithEdges, silenceAnEdge, 601, "Failed"},
                    Mishap{"OriginUnreachable", kOfElsewhere, cutOffTheOrigin, 0, "InProgress"},
                    Mishap{"OriginUnreachable", kOfElsewhere, cutOffTheOrigin, 601, "Failed"},
                    Mishap{"SecretMissing", kWithCertificate, loseTheCertificate, 0, "InProgress"},
                    Mishap{"SecretMissing", kWithCertificate, loseTheCertificate, 601, "Failed"},
                    Mishap{"ZoneLost", kInTwoZones, loseAZone, 31, "InProgress"},
                    Mishap{"ZoneLost", kInTwoZones, loseAZone, 601, "Failed"}),
    [](const auto& one) { return std::string(one.param.reason) + one.param.expected; });

TEST(Waiting, ForNoPodsEndsAtOnce) {
    auto none = app(R"({"image":"shop:1","replicas":0})");
    EXPECT_EQ(kstatus(plan::planApp(none, seenAfter(none, 0)), none), "Current");
}

}  // namespace
