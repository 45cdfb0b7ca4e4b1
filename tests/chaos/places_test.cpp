// Where a run looks beside the public Service.
#include "chaos/pods/places.h"

#include <gtest/gtest.h>

#include "chaos/run/machine.h"
#include "chaos/support/samples.h"

namespace {

using namespace chaos;
using probes::Place;
using Places = std::vector<Place>;

topology::Pod podOf(const char* tier, int number) {
    auto out = fake::pod(number);
    out.tier = tier;
    out.name = std::string("shop-") + tier + "-" + std::to_string(number);
    return out;
}

TEST(Places, WithoutAnythingInFrontThereIsOnlyThePublicService) {
    EXPECT_EQ(probes::placesOf(fake::usualApp(), fake::pods(3), "/"), Places());
}

TEST(Places, BehindABalancerThePodsThemselves) {
    auto pods = fake::pods(3);
    pods.push_back(podOf("loadBalancer", 7));
    auto app = fake::usualApp();
    app.webPort = 9000;
    EXPECT_EQ(probes::placesOf(app, pods, "/a?b=1"),
              (Places{{"web", "http://shop-web.ns.svc:9000/a?b=1"}}));
}

TEST(Places, EachZoneThatHasWebPodsByItself) {
    auto pods = fake::pods(2);  // in z1 and z2
    pods.push_back(podOf("loadBalancer", 7));
    auto app = fake::usualApp();
    app.zones = {"z1", "z2", "z3"};
    EXPECT_EQ(probes::placesOf(app, pods, "/"),
              (Places{{"web-z1", "http://shop-web-z1.ns.svc:8080/"},
                      {"web-z2", "http://shop-web-z2.ns.svc:8080/"}}));
}

TEST(Places, BehindEdgesWhatTheyAsk) {
    auto pods = fake::pods(3);
    pods.push_back(podOf("cdn", 7));
    EXPECT_EQ(probes::placesOf(fake::usualApp(), pods, "/"),
              (Places{{"web", "http://shop-origin.ns.svc/"}}));
    pods.push_back(podOf("loadBalancer", 8));
    EXPECT_EQ(probes::placesOf(fake::usualApp(), pods, "/"),
              (Places{{"loadBalancer", "http://shop-origin.ns.svc/"},
                      {"web", "http://shop-web.ns.svc:8080/"}}));
}

// A public Service may keep visitors in their own zone.
TEST(Places, InAZoneThatIsCutOffWhereNobodyElseAsksIt) {
    auto app = fake::usualApp();
    auto pods = fake::pods(2);                                    // in z1 and z2
    EXPECT_EQ(probes::placesOf(app, pods, "/", "z2"), Places());  // not known where it is
    pods[1].address = "10.0.0.2";
    EXPECT_EQ(probes::placesOf(app, pods, "/a", "z2"),
              (Places{{"web-z2", "http://10.0.0.2:8080/a"}}));
    EXPECT_EQ(probes::placesOf(app, pods, "/", "z1"), Places());
    pods[1].address = "fd00::2";
    EXPECT_EQ(probes::placesOf(app, pods, "/", "z2"),
              (Places{{"web-z2", "http://[fd00::2]:8080/"}}));
    // Load balancers have a Service for each zone.
    app.zones = {"z2"};
    pods.push_back(podOf("loadBalancer", 7));
    EXPECT_EQ(probes::placesOf(app, pods, "/", "z2"),
              (Places{{"web-z2", "http://shop-web-z2.ns.svc:8080/"}}));
}

TEST(Places, AreBoundedHoweverManyZonesThereAre) {
    auto app = fake::usualApp();
    std::vector<topology::Pod> pods{podOf("loadBalancer", 0)};
    for (int i = 1; i <= 40; ++i) {
        app.zones.push_back("zone" + std::to_string(i));
        pods.push_back(fake::pod(i, app.zones.back()));
    }
    EXPECT_EQ(probes::placesOf(app, pods, "/").size(), probes::kMaxPlaces);
    EXPECT_LE(probes::kMaxPlaces, probe::kMaxViews);
}

TEST(Places, GetATenthOfTheLoadAndNeverMoreThanIt) {
    EXPECT_EQ(probes::rateOf(2000), 200);
    EXPECT_EQ(probes::rateOf(30), 5);
    EXPECT_EQ(probes::rateOf(2), 2);
}

TEST(Places, GetTheHostOfTheHealthCheckUnlessTheExperimentNamesOne) {
    using Headers = std::map<std::string, std::string>;
    auto app = fake::parsedApp(R"({"spec": {"web": {"health": {"headers": [
        {"name": "X-Probe", "value": "1"}, {"name": "host", "value": "shop.example.com"}]}}}})");
    EXPECT_EQ(probes::headersOf(app, {}), (Headers{{"Host", "shop.example.com"}}));
    EXPECT_EQ(probes::headersOf(topology::App{}, {}), Headers{});
    auto spec = api::parseChaosSpec(*base::parseJson(R"({"spec": {"app": "shop", "load": {
        "host": "www.example.com", "headers": [{"name": "Accept", "value": "text/html"}]}}})"));
    ASSERT_TRUE(spec) << spec.error().message;
    EXPECT_EQ(probes::headersOf(app, spec->load),
              (Headers{{"Accept", "text/html"}, {"Host", "www.example.com"}}));
}

TEST(Places, AreGivenToTheProbeOfARun) {
    run::Run run;
    run.namespace_ = "ns";
    run.name = "kill-1";
    run.uid = "u";
    run.spec = fake::usualSpec();
    run.status.phase = run::Phase::SteadyState;
    run.status.phaseSince = fake::kStart;
    run::Seen seen;
    seen.now = fake::kStart;
    seen.app = fake::usualApp();
    seen.app->healthHost = "shop.example.com";
    seen.pods = fake::pods(3);
    seen.pods.push_back(podOf("loadBalancer", 7));
    std::optional<probes::PodRequest> asked;
    for (const auto& action : run::next(run, seen).actions) {
        if (const auto* create = std::get_if<run::CreateProbe>(&action)) {
            asked = create->pod;
        }
    }
    ASSERT_TRUE(asked);
    EXPECT_EQ(asked->places, probes::placesOf(*seen.app, seen.pods, "/"));
    auto text = base::dumpJson(probes::probePod(*asked));
    for (const char* flag : {"--view=web=http://shop-web.ns.svc:8080/",
                             "--view-requests-per-second=5", "--header=Host: shop.example.com"}) {
        EXPECT_NE(text.find(flag), std::string::npos) << flag;
    }
}

}  // namespace
