// Every verb prints for programs: one JSON document on stdout with -o json, whatever it is about.
#include <gtest/gtest.h>
#include <stdlib.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include "base/json.h"
#include "cli/verbs.h"
#include "e2e/support/process.h"
#include "support/http_stub.h"

namespace {

using base::Json;

constexpr const char* kWholeApp = R"({"apiVersion":"scalableapp.dev/v1alpha1","kind":"ScalableApp",
    "metadata":{"name":"shop","namespace":"ns","uid":"u","generation":1,"resourceVersion":"1"},
    "spec":{"web":{"image":"shop:1"},"zones":[{"name":"z1"},{"name":"z2"}],
            "loadBalancer":{"exposure":"Ingress","host":"shop.example"},
            "database":{"replicas":2,"backup":{}},
            "cdn":{"paths":[{"match":"/static/*","ttlSeconds":60}],
                   "providers":[{"name":"main","type":"CloudFront","weight":80,"domain":"d1.cdn.example"}]}},
    "status":{"observedGeneration":1,"database":{"primary":"shop-pg-0"},"cdn":{"epoch":"e1","edgesOnEpoch":"2/2"},
              "conditions":[{"type":"CDNReady","status":"True","reason":"Serving","message":"",
                             "lastTransitionTime":"2026-01-01T00:00:00Z"},
                            {"type":"Ready","status":"True","observedGeneration":1}]}})";

constexpr const char* kRun = R"({"apiVersion":"scalableapp.dev/v1alpha1","kind":"ChaosRun",
    "metadata":{"name":"run","namespace":"ns","uid":"r","generation":1,"resourceVersion":"1",
                "ownerReferences":[{"apiVersion":"scalableapp.dev/v1alpha1","kind":"ChaosExperiment",
                                    "name":"experiment","uid":"x","controller":true}]},
    "spec":{"app":"shop","fault":{"type":"PodKill"}},
    "status":{"phase":"Done","verdict":"Resilient",
              "timeline":[{"time":"2026-01-01T10:00:00.125Z","what":"struck shop-web-1"}]}})";

constexpr const char* kExperiment =
    R"({"apiVersion":"scalableapp.dev/v1alpha1","kind":"ChaosExperiment",
    "metadata":{"name":"experiment","namespace":"ns","uid":"x","generation":1,"resourceVersion":"1"},
    "spec":{"app":"shop","target":{"tier":"Web","count":1},"fault":{"type":"PodKill"}},
    "status":{"statistics":{"judged":3}}})";

constexpr const char* kDeployment = R"({"apiVersion":"apps/v1","kind":"Deployment",
    "metadata":{"name":"shop-web","namespace":"ns","uid":"d","resourceVersion":"1"},
    "spec":{"template":{"spec":{"containers":[{"name":"web","image":"shop:1"}]}}}})";

std::string listOf(const char* item) {
    return R"({"apiVersion":"v1","kind":"List","metadata":{"resourceVersion":"1"},"items":[)" +
           std::string(item) + "]}";
}

// Of each kind one object, whatever its name; every list is empty, but for those of the web tier.
void answer(const support::StubRequest& request, support::StubReply& reply) {
    auto path = request.target.substr(0, request.target.find('?'));
    auto about = [&](const char* part) { return path.find(part) != std::string::npos; };
    if (about("/scalableapps/")) {
        return reply.send(200, kWholeApp);
    }
    if (about("/chaosruns/")) {
        return reply.send(200, kRun);
    }
    if (about("/chaosexperiments/")) {
        return reply.send(200, kExperiment);
    }
    if (about("/deployments")) {
        return reply.send(200, path.ends_with("s") ? listOf(kDeployment) : kDeployment);
    }
    if (path == "/version") {
        return reply.send(200, R"({"major":"1","minor":"36"})");
    }
    if (about("/selfsubjectaccessreviews")) {
        return reply.send(201, R"({"apiVersion":"authorization.k8s.io/v1",
            "kind":"SelfSubjectAccessReview","metadata":{},"status":{"allowed":true}})");
    }
    static const std::set<std::string> kLists{"nodes",
                                              "pods",
                                              "services",
                                              "replicasets",
                                              "statefulsets",
                                              "persistentvolumeclaims",
                                              "serviceaccounts",
                                              "roles",
                                              "rolebindings",
                                              "chaosruns",
                                              "gateways",
                                              "httproutes",
                                              "scalableapps",
                                              "gatewayclasses",
                                              "ingresses",
                                              "configmaps",
                                              "jobs",
                                              "cronjobs",
                                              "networkpolicies",
                                              "events",
                                              "poddisruptionbudgets",
                                              "horizontalpodautoscalers",
                                              "ingressclasses",
                                              "chaosexperiments"};
    if (kLists.contains(path.substr(path.rfind('/') + 1))) {
        return reply.send(200, R"({"apiVersion":"v1","kind":"List",
            "metadata":{"resourceVersion":"1"},"items":[]})");
    }
    reply.send(404, R"({"kind":"Status","apiVersion":"v1","status":"Failure","reason":"NotFound",
        "code":404,"message":"there is none"})");
}

class EveryVerb : public testing::Test {
  protected:
    EveryVerb() : server_(answer) {
        char name[] = "/tmp/scalableapp-output-XXXXXX";
        folder_ = mkdtemp(name);
        useServer(server_);
        auto app = *base::parseJson(kWholeApp);
        app.erase("status");
        app["metadata"] = {{"name", "shop"}};
        write("app", base::dumpJson(app));
        write("experiment", kExperiment);
    }
    ~EveryVerb() override { std::filesystem::remove_all(folder_); }

    void useServer(const support::HttpStub& server) const {
        write("config",
              "apiVersion: v1\nkind: Config\ncurrent-context: c\n"
              "contexts: [{name: c, context: {cluster: c, user: u, namespace: ns}}]\n"
              "clusters: [{name: c, cluster: {server: '" +
                  server.url() + "'}}]\nusers: [{name: u, user: {}}]\n");
    }

    std::string file(const std::string& name) const { return folder_ + "/" + name; }

    std::string lastBody() const {
        auto requests = server_.requests();
        std::erase_if(requests, [](const auto& one) { return one.body.empty(); });
        return requests.back().body;
    }

    void expectJson(const std::vector<std::string>& words) const {
        std::vector<std::string> argv{KUBECTL_SCALABLEAPP};
        argv.insert(argv.end(), words.begin(), words.end());
        argv.insert(argv.end(), {"-o", "json", "--kubeconfig", file("config")});
        auto result = e2e::run(argv);
        std::string said;
        for (const auto& word : words) {
            said += word + " ";
        }
        EXPECT_TRUE(base::parseJson(result.out).ok())
            << said << "printed: " << result.out << "\nand said: " << result.err;
    }

  private:
    void write(const std::string& name, const std::string& text) const {
        std::ofstream(file(name)) << text;
    }

    support::HttpStub server_;
    std::string folder_;
};

void collectVerbs(const CLI::App& app, const std::string& before, std::set<std::string>& out) {
    auto inner = app.get_subcommands([](const CLI::App*) { return true; });
    if (inner.empty()) {
        out.insert(before);
    }
    for (const auto* one : inner) {
        collectVerbs(*one, before.empty() ? one->get_name() : before + " " + one->get_name(), out);
    }
}

std::set<std::string> allVerbs() {
    CLI::App app;
    cli::CommandLine line;
    cli::declareVerbs(app, line);
    std::set<std::string> out;
    collectVerbs(app, "", out);
    return out;
}

std::vector<std::string> words(const std::string& text) {
    std::istringstream in(text);
    return {std::istream_iterator<std::string>(in), {}};
}

TEST_F(EveryVerb, PrintsOneJsonDocument) {
    const std::map<std::string, std::vector<std::string>> arguments{
        {"status", {"shop"}},
        {"tree", {"shop"}},
        {"plan", {"-f", file("app")}},
        {"adopt", {"deployment/shop-web"}},
        {"pause", {"shop"}},
        {"resume", {"shop"}},
        {"restart", {"shop"}},
        {"zone drain", {"shop", "z1"}},
        {"zone undrain", {"shop", "z1"}},
        {"purge", {"shop"}},
        {"switchover", {"shop", "--to", "shop-pg-0"}},
        {"restore", {"shop"}},
        {"export cdn", {"shop"}},
        {"export dns", {"shop"}},
        {"check", {}},
        {"completion", {"bash"}},
        {"version", {}},
        {"chaos run", {"-f", file("experiment")}},
        {"chaos suite", {"shop"}},
        {"chaos scorecard", {"run"}},
        {"chaos list", {}},
        {"chaos watch", {"run"}},
        {"chaos report", {"run"}},
        {"chaos accept", {"experiment"}},
        {"chaos abort", {"run"}}};
    // These pass a program's output on, or need a server: remote_verbs_test.cpp and
    // the tests in e2e/servers and e2e/regions read their JSON.
    // Those of releases need a status of their own: release_verbs_test.cpp and
    // canary_command_test.cpp.
    const std::set<std::string> elsewhere{"run",
                                          "copy",  // copy_command_test.cpp

                                          "init",
                                          "deploy",
                                          "env",
                                          "secret set",  // everyday_test.cpp
                                          "secret unset",

                                          "maintenance on",
                                          "maintenance off",
                                          "release list",
                                          "release rollback",
                                          "release status",
                                          "release promote",
                                          "release abort",
                                          "release retry",
                                          "open",
                                          "advise",
                                          "psql",
                                          "redis-cli",
                                          "logs",
                                          "port-forward",
                                          "queue list",
                                          "queue peek",
                                          "queue requeue",
                                          "queue purge",
                                          "backup now",
                                          "backup list",
                                          "backup discard",
                                          "rotate",
                                          "import cutover",
                                          "import cancel",
                                          "region secret",
                                          "region status",
                                          "region diff",
                                          "region switchover",
                                          "region failover",
                                          "region rejoin",
                                          "region drill",
                                          "shards check",
                                          "shards split",
                                          "shards discard",
                                          "shards overwrite",
                                          "sql"};
    for (const auto& verb : allVerbs()) {
        if (elsewhere.contains(verb)) {
            continue;
        }
        auto found = arguments.find(verb);
        ASSERT_NE(found, arguments.end()) << verb << " is new: say here how it is called";
        auto argv = words(verb);
        argv.insert(argv.end(), found->second.begin(), found->second.end());
        expectJson(argv);
    }
}

TEST_F(EveryVerb, TellsWhatHappensInARunOnce) {
    for (const char* verb : {"watch", "report"}) {
        auto said =
            e2e::run({KUBECTL_SCALABLEAPP, "chaos", verb, "run", "--kubeconfig", file("config")});
        auto first = said.out.find("struck shop-web-1");
        EXPECT_NE(first, std::string::npos) << said.out << said.err;
        EXPECT_EQ(said.out.find("struck shop-web-1", first + 1), std::string::npos) << said.out;
    }
}

// A patched template would restart proxies with the configuration that they have.
TEST_F(EveryVerb, RestartAsksTheOperatorForNewProxies) {
    for (const char* tier : {"loadBalancer", "cdn"}) {
        expectJson({"restart", "shop", "--tier", tier});
        ASSERT_FALSE(HasFailure());
        EXPECT_NE(lastBody().find("scalableapp.dev/restart-requested"), std::string::npos) << tier;
    }
}

TEST_F(EveryVerb, RestartReturnsOnceTheStatusShowsIt) {
    constexpr int kReadsWhileReady = 4;
    std::atomic<int> reads = 0;
    const support::HttpStub late(
        [&](const support::StubRequest& request, support::StubReply& reply) {
            if (request.target.find("/scalableapps/") == std::string::npos) {
                return answer(request, reply);
            }
            auto app = *base::parseJson(kWholeApp);
            app["status"]["conditions"][0].update(
                {{"type", "Ready"}, {"status", ++reads <= kReadsWhileReady ? "True" : "False"}});
            reply.send(200, base::dumpJson(app));
        });
    useServer(late);
    expectJson({"restart", "shop"});
    EXPECT_EQ(reads, kReadsWhileReady + 1);
}

TEST_F(EveryVerb, RestoreFromAFileLeadsToAManifestWithoutItsMigration) {
    auto app = base::parseJson(kWholeApp).value();
    app.erase("status");
    app["spec"]["migration"] = {{"command", {"migrate"}}};
    std::ofstream(file("gone")) << base::dumpJson(app);
    std::vector<std::string> argv{KUBECTL_SCALABLEAPP, "restore", "shop", "-f",
                                  file("gone"),        "--name",  "shop"};
    EXPECT_THAT(e2e::run(argv).out,
                testing::ContainsRegex("1\\. Save .* --name shop --swap >swap"));
    argv.insert(argv.end(), {"--swap", "-o", "json"});
    const auto swap = e2e::run(argv);
    EXPECT_FALSE(base::parseJson(swap.out).value().at("spec").contains("migration"));
    EXPECT_THAT(swap.err, testing::HasSubstr("It has no `migration`"));
}

TEST_F(EveryVerb, RestoreNamesTheCommandThatPrintsTheSwap) {
    const auto steps = e2e::run({KUBECTL_SCALABLEAPP, "restore", "shop", "--name", "new", "--time",
                                 "2027-01-01 10:00:00+00", "--kubeconfig", file("config")})
                           .out;
    const auto begin = steps.find("restore shop -n ns ");
    ASSERT_NE(begin, std::string::npos) << steps;
    auto argv = words(steps.substr(begin, steps.find(">swap.yaml") - begin));
    argv.insert(argv.begin(), KUBECTL_SCALABLEAPP);
    argv.insert(argv.end(), {"-o", "json", "--kubeconfig", file("config")});
    const auto swap = base::parseJson(e2e::run(argv).out).value();
    EXPECT_EQ(base::textAt(swap, "/metadata/name"), "new");
    EXPECT_EQ(base::textAt(swap, "/spec/database/restore/targetTime"), "2027-01-01T10:00:00+00:00");
    EXPECT_EQ(base::textAt(swap, "/spec/loadBalancer/host"), "shop.example");
}

TEST_F(EveryVerb, PrintsItWithItsOtherFlagsToo) {
    expectJson({"plan", "-f", file("app"), "--diff"});
    expectJson({"check", "--pre"});
    expectJson({"chaos", "run", "-f", file("experiment"), "--no-wait"});
    expectJson({"chaos", "abort", "--all"});
    expectJson({"export", "cdn", "-f", file("app")});
}

}  // namespace
