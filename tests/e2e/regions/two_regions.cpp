#include "e2e/regions/two_regions.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <sstream>

namespace e2e {
namespace {

std::string variable(const char* name, const char* otherwise) {
    const char* value = std::getenv(name);
    return value == nullptr ? otherwise : value;
}

}  // namespace

void TwoRegions::SetUp() {
    if (!havePower()) {
        GTEST_SKIP() << "needs the local cluster";
    }
    ClusterTest::SetUp();
    east_.namespace_ = ns();
    west_.namespace_ = ns() + "-west";
    ASSERT_TRUE(cluster({"create", "namespace", west_.namespace_}).ok());
    // Below the range from which Kubernetes picks free ports.
    int port = 30000 + getpid() % 20 * 4;
    for (auto* site : {&east_, &west_}) {
        site->nodePort = port;
        port += 2;
        site->address =
            cluster({"get", "nodes", "-l", "topology.kubernetes.io/zone=" + site->zone, "-o",
                     R"(jsonpath={.items[0].status.addresses[?(@.type=="InternalIP")].address})"})
                .out;
    }
}

void TwoRegions::TearDown() {
    if (west_.namespace_.empty()) {
        return;
    }
    if (HasFailure()) {
        const auto* test = testing::UnitTest::GetInstance()->current_test_info();
        std::ofstream out(variable("E2E_LOGS", "/tmp") + "/Regions." + test->name() +
                          ".members.txt");
        for (const auto* site : {&east_, &west_}) {
            out << in(*site, {"get", "pods", "-o", "wide"}).out
                << in(*site, {"get", "scalableapps", "-o", "yaml"}).out
                << in(*site, {"logs", "-l", "scalableapp.dev/patroni", "-c", "postgres", "--prefix",
                              "--tail=3000"})
                       .out;
        }
    }
    for (const auto* site : {&east_, &west_}) {
        in(*site, {"delete", "scalableapps", "--all", "--wait=false"});
        in(*site, {"delete", "service", "shop-pg-rw", "shop-pg-s1-rw", "--ignore-not-found"});
    }
    cluster({"delete", "namespace", west_.namespace_, "--wait=false"});
    in(west_, {"delete", "pods", "--all", "--grace-period=1", "--timeout=20s"});
    ClusterTest::TearDown();
}

base::Json TwoRegions::manifest(const Site& site, const std::string& changes) const {
    auto out = base::parseJson(in(site, {"create", "--dry-run=client", "-o", "json", "-f",
                                         E2E_EXAMPLES "/regions/" +
                                             (example_.empty() ? site.region + ".yaml" : example_)})
                                   .out)
                   .value();
    auto& spec = out["spec"];
    spec.merge_patch(*base::parseJson(R"({
        "web": {"replicas": 1, "drainSeconds": 0},
        "loadBalancer": {"exposure": null, "host": null},
        "database": {"storage": {"sizeGiB": 1},
                     "pooler": {"mode": "Transaction", "replicas": 1, "resources": {"requests": {"cpu": "20m"}}},
                     "resources": {"requests": {"cpu": "50m", "memory": "64Mi"},
                                   "limits": {"memory": "512Mi"}}}})"));
    spec["web"]["image"] = shopImage();
    spec["zones"] = base::Json::array({{{"name", site.zone}}});
    spec["geo"]["region"] = site.region;
    spec["geo"]["service"] = {{"type", "NodePort"}, {"nodePort", site.nodePort}};
    for (auto& region : spec["geo"]["regions"]) {
        const auto& at = region["name"] == "east" ? east_ : west_;
        region["database"] = at.address + ":" + std::to_string(at.nodePort);
        region["clusters"] =
            base::Json::array({at.address + ":" + std::to_string(at.nodePort + 1)});
        region["web"] = "http://shop." + at.namespace_ + ".svc.cluster.local";
    }
    spec.merge_patch(*base::parseJson(changes));
    return out;
}

void TwoRegions::copySecrets() const {
    const auto secrets = verb(east_, {"secret", "-o", "json"}, &west_);
    ASSERT_TRUE(secrets.ok() && base::parseJson(secrets.out).ok()) << secrets.err;
    ASSERT_TRUE(in(west_, {"apply", "-f", "-"}, secrets.out).ok());
}

void TwoRegions::setUpBoth(const std::string& changes) const {
    ASSERT_NO_FATAL_FAILURE(apply(base::dumpJson(manifest(east_, changes))));
    ASSERT_TRUE(reports(east_, "Primary", "PeerUnreachable"));
    ASSERT_TRUE(isReady(east_));
    ASSERT_NO_FATAL_FAILURE(copySecrets());
    ASSERT_TRUE(in(west_, {"apply", "-f", "-"}, base::dumpJson(manifest(west_, changes))).ok());
    ASSERT_TRUE(reports(west_, "Following"));
    ASSERT_TRUE(reports(east_, "Primary"));
    ASSERT_TRUE(isReady(east_));
    ASSERT_TRUE(isReady(west_));
}

RunResult TwoRegions::in(const Site& site, std::vector<std::string> arguments,
                         const std::string& input) {
    arguments.insert(arguments.begin(), {"-n", site.namespace_});
    return cluster(std::move(arguments), input, 260s);
}

RunResult TwoRegions::pluginIn(const Site& site, std::vector<std::string> arguments) {
    std::vector<std::string> command{"/usr/bin/env",
                                     "PATH=" E2E_PLUGIN_FOLDER ":" + variable("PATH", "/usr/bin")};
    std::istringstream kubectl(variable("KUBECTL", "kubectl"));
    for (std::string word; kubectl >> word;) {
        command.push_back(word);
    }
    command.emplace_back("scalableapp");
    if (!site.namespace_.empty()) {
        arguments.insert(std::ranges::find(arguments, "--"), {"-n", site.namespace_});
    }
    command.insert(command.end(), arguments.begin(), arguments.end());
    return run(command, "", 400s);
}

RunResult TwoRegions::verb(const Site& site, std::vector<std::string> words, const Site* peer) {
    words.insert(words.begin() + 1, "shop");
    words.insert(words.begin(), "region");
    if (peer != nullptr) {
        words.insert(words.end(), {"--peer-namespace", peer->namespace_});
    }
    return pluginIn(site, std::move(words));
}

std::string TwoRegions::sql(const Site& site, const std::string& statement) {
    const auto done = pluginIn(site, {"psql", "shop", "--as-app", "--", "-Atqc", statement});
    return done.ok() ? done.out.substr(0, done.out.rfind('\n')) : done.err;
}

std::string TwoRegions::shown(const Site& site, const std::string& jsonPath) {
    return in(site, {"get", "scalableapp", "shop", "-o", "jsonpath=" + jsonPath}).out;
}

std::string TwoRegions::said(const Site& site, const std::string& type, const char* field) {
    return shown(site, "{.status.conditions[?(@.type==\"" + type + "\")]." + field + "}");
}

testing::AssertionResult TwoRegions::reports(const Site& site, const std::string& state,
                                             const std::string& reason) {
    auto done = eventually(180s, site.region + " is " + state + " with the reason " + reason, [&] {
        return shown(
                   site,
                   R"({.status.geo.state} {.status.conditions[?(@.type=="RegionsInSync")].reason})") ==
               state + " " + reason;
    });
    return done ? done : done << "\n" << shown(site, "{.status.geo} {.status.conditions}");
}

testing::AssertionResult TwoRegions::isReady(const Site& site) {
    if (in(site, {"wait", "scalableapp/shop", "--for=condition=Ready", "--timeout=240s"}).ok()) {
        return testing::AssertionSuccess();
    }
    return testing::AssertionFailure() << site.region << ": " << said(site, "Ready", "message");
}

void TwoRegions::drill() const {
    const auto done = verb(east_, {"drill", "--timeout", "120", "-o", "json"}, &west_);
    ASSERT_TRUE(done.ok()) << done.out << done.err;
    const auto report = base::parseJson(done.out).value();
    EXPECT_EQ(base::intAt(report, "/measurements/writes/lost"), 0);
    std::cout << "SCENE drill: " << base::dumpJson(report.at("measurements")) << '\n';
}

}  // namespace e2e
