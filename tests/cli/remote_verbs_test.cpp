// run, logs, psql, redis-cli and port-forward against a stub cluster and a kubectl that records its
// arguments. tests/e2e/servers/verbs_test.cpp tries them, and the queue verbs, on real servers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "cli/stub_cluster.h"
#include "kube/encoding.h"

namespace remote_verbs_test {
namespace {

using base::Json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using Words = std::vector<std::string>;

const std::string kPods = "/api/v1/namespaces/ns/pods";
const std::string kRunPod = kPods + "/shop-run-x";
const std::string kWriteEndpoints = "/api/v1/namespaces/ns/endpoints/shop-pg-rw";

Json parsed(const std::string& text) {
    return *base::parseJson(text);
}

Json podNamed(const std::string& name, const std::string& address = "10.0.0.1") {
    auto out = parsed(R"({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"namespace": "ns", "resourceVersion": "1",
                     "labels": {"scalableapp.dev/tier": "web"}},
        "spec": {"containers": [{"name": "task"}]},
        "status": {"conditions": [{"type": "Ready", "status": "True"}],
                   "containerStatuses": [{"name": "task", "state": {"running": {}}}]}})");
    out["metadata"].update({{"name", name}, {"uid", "uid-" + name}});
    out["status"]["podIP"] = address;
    return out;
}

Json inState(Json pod, const std::string& state) {
    pod["status"]["containerStatuses"][0]["state"] = parsed(state);
    return pod;
}

cli_test::StubAnswer podList(const std::vector<Json>& pods) {
    return {200, {{"metadata", {{"resourceVersion", "1"}}}, {"items", pods}}};
}

cli_test::StubAnswer leadingTo(const std::string& address) {
    return {200, parsed(R"({"apiVersion": "v1", "kind": "Endpoints",
        "metadata": {"name": "shop-pg-rw", "namespace": "ns", "resourceVersion": "1"},
        "subsets": [{"addresses": [{"ip": ")" +
                        address + R"("}]}]})")};
}

bool comesTrue(const std::function<bool()>& check) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!check() && std::chrono::steady_clock::now() < until) {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return check();
}

class RemoteVerbs : public testing::Test {
  protected:
    RemoteVerbs() {
        std::string name = testing::TempDir() + "scalableapp-remote-XXXXXX";
        folder_ = mkdtemp(name.data());
        withSpec(R"({"database": {}, "cache": {}, "queue": {"queues": [{"name": "orders"}]}})");
        kubectlDoes("exit 0");
    }
    ~RemoteVerbs() override { std::filesystem::remove_all(folder_); }

    void withSpec(const std::string& tiers) {
        auto app = parsed(R"({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
            "metadata": {"name": "shop", "namespace": "ns", "uid": "u1", "resourceVersion": "1"},
            "spec": {"web": {"image": "shop:1", "env": [{"name": "MODE", "value": "live"}]}}})");
        app["spec"].update(parsed(tiers));
        cluster_.answer(cli_test::kShopPath, {{200, app}});
    }

    // It also appends each call to a file, as "[word][word]...".
    void kubectlDoes(const std::string& script) const {
        std::ofstream(folder_ + "/kubectl")
            << "#!/bin/sh\necho \"$(printf '[%s]' \"$@\")\" >>" << folder_ << "/calls\n"
            << script << "\n";
        std::filesystem::permissions(folder_ + "/kubectl", std::filesystem::perms::owner_all);
    }
    std::string calls() const { return kube::readFile(folder_ + "/calls").value_or(""); }
    std::string printed() const { return kube::readFile(folder_ + "/printed").value_or(""); }

    Words commandLine(const Words& args) const {
        auto out = cluster_.commandLine(args);
        out.insert(out.begin(), {"/usr/bin/env", "PATH=" + folder_});
        return out;
    }
    e2e::RunResult run(const Words& args, const std::string& input = "") const {
        return e2e::run(commandLine(args), input);
    }

    void runPodBecomes(const std::vector<Json>& states) {
        cluster_.answer(kPods, {{201, podNamed("shop-run-x")}});
        std::vector<cli_test::StubAnswer> answers;
        answers.reserve(states.size());
        for (const auto& state : states) {
            answers.push_back({200, state});
        }
        cluster_.answer(kRunPod, answers);
    }

    std::vector<Json> bodiesOf(const std::string& method) const {
        std::vector<Json> out;
        for (const auto& request : cluster_.requests()) {
            if (request.method == method) {
                out.push_back(parsed(request.body));
            }
        }
        return out;
    }

    std::string targets() const {
        std::string out;
        for (const auto& request : cluster_.requests()) {
            out += kube::percentDecode(request.target) + "\n";
        }
        return out;
    }

    cli_test::StubCluster cluster_;
    std::string folder_;
};

TEST_F(RemoteVerbs, RunPassesWordsStreamsAndExitCodeAndDeletesItsPod) {
    runPodBecomes({podNamed("shop-run-x")});
    kubectlDoes("read -r line; echo \"out $line\"; echo err >&2; exit 7");
    auto result = run({"run", "shop", "--", "echo", "[1,2]", "", "-n", "$(MODE)"}, "in\n");
    EXPECT_EQ(result.exitCode, 7);
    EXPECT_EQ(result.out, "out in\n");
    EXPECT_EQ(result.err, "err\n");
    EXPECT_THAT(calls(), HasSubstr("[exec][--namespace=ns][--context=c][--kubeconfig=/"));
    EXPECT_THAT(calls(), HasSubstr("[-i][shop-run-x][-c][task][--][echo][[1,2]][][-n][$(MODE)]\n"));
    ASSERT_EQ(bodiesOf("DELETE").size(), 1U);
    EXPECT_EQ(base::textAt(bodiesOf("DELETE")[0], "/preconditions/uid"), "uid-shop-run-x");
}

TEST_F(RemoteVerbs, RunUsesTheServingReleaseUnlessAskedForTheCandidate) {
    withSpec(R"({"migration": {"command": ["m"]}})");
    auto store = parsed(R"({"apiVersion": "apps/v1", "kind": "ControllerRevision",
        "metadata": {"name": "shop-release", "namespace": "ns",
                     "annotations": {"scalableapp.dev/held-by": "Migration"}}})");
    store["metadata"]["annotations"]["scalableapp.dev/serving"] =
        R"({"metadata": {"name": "shop"}, "spec": {"web": {"image": "shop:0"}}})";
    cluster_.answer("/apis/apps/v1/namespaces/ns/controllerrevisions/shop-release", {{200, store}});
    runPodBecomes({podNamed("shop-run-x")});
    EXPECT_THAT(run({"run", "shop", "--", "true"}).err, HasSubstr("serving release (shop:0)"));
    EXPECT_EQ(run({"run", "shop", "--candidate", "--", "true"}).exitCode, 0);
    EXPECT_EQ(base::textAt(bodiesOf("POST").at(0), "/spec/containers/0/image"), "shop:0");
    EXPECT_EQ(base::textAt(bodiesOf("POST").at(1), "/spec/containers/0/image"), "shop:1");
}

TEST_F(RemoteVerbs, RunUsesTheServingReleaseWhileARefusedTierHoldsTheSpecs) {
    auto store = parsed(R"({"apiVersion": "apps/v1", "kind": "ControllerRevision",
        "metadata": {"name": "shop-release", "namespace": "ns",
                     "annotations": {"scalableapp.dev/held-by": "RefusedTier"}}})");
    store["metadata"]["annotations"]["scalableapp.dev/serving"] =
        R"({"metadata": {"name": "shop"}, "spec": {"web": {"image": "shop:0"}}})";
    cluster_.answer("/apis/apps/v1/namespaces/ns/controllerrevisions/shop-release", {{200, store}});
    runPodBecomes({podNamed("shop-run-x")});
    EXPECT_EQ(run({"run", "shop", "--", "true"}).exitCode, 0);
    EXPECT_EQ(base::textAt(bodiesOf("POST").at(0), "/spec/containers/0/image"), "shop:0");
}

TEST_F(RemoteVerbs, RunsPodIsTheApplicationsButInNoTierAndWithoutAController) {
    runPodBecomes({podNamed("shop-run-x")});
    ASSERT_EQ(run({"run", "shop", "--timeout", "60", "--", "true"}).exitCode, 0);
    const auto pod = bodiesOf("POST").at(0);
    EXPECT_EQ(base::textAt(pod, "/metadata/labels/scalableapp.dev~1app"), "shop");
    EXPECT_EQ(base::textAt(pod, "/metadata/labels/scalableapp.dev~1tier"), "run");
    EXPECT_EQ(base::textAt(pod, "/metadata/ownerReferences/0/uid"), "u1");
    EXPECT_EQ(base::at(pod, "/metadata/ownerReferences/0/controller"), nullptr);
    EXPECT_EQ(base::intAt(pod, "/spec/activeDeadlineSeconds"), 60);
    EXPECT_THAT(base::dumpJson(base::arrayAt(pod, "/spec/containers/0/env")),
                AllOf(HasSubstr("MODE"), HasSubstr("DATABASE_URL"), HasSubstr("QUEUE_URL")));
}

TEST_F(RemoteVerbs, RunDeletesItsPodWhenItIsInterrupted) {
    size_t deleted = 0;
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) {
        std::signal(SIGHUP, SIG_DFL);  // the test itself may run under nohup
        runPodBecomes({podNamed("shop-run-x")});
        kubectlDoes("kill -" + std::to_string(number) + " $PPID; exec /bin/sleep 600");
        EXPECT_EQ(run({"run", "shop", "--", "true"}).exitCode, 128 + number);
        EXPECT_EQ(bodiesOf("DELETE").size(), ++deleted);
    }
}

TEST_F(RemoteVerbs, RunSaysWhyItsPodCannotStart) {
    runPodBecomes({inState(podNamed("shop-run-x"), R"({"waiting":
        {"reason": "CreateContainerConfigError", "message": "secret \"keys\" not found"}})")});
    auto result = run({"run", "shop", "--", "true"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.err, HasSubstr("CreateContainerConfigError: secret \"keys\" not found"));
    EXPECT_EQ(bodiesOf("DELETE").size(), 1U);
    EXPECT_EQ(calls(), "");
}

TEST_F(RemoteVerbs, RunStartsTheCommandItselfInAnImageWithoutAShell) {
    const auto pod = podNamed("shop-run-x");
    runPodBecomes({inState(pod, R"({"terminated": {"reason": "StartError", "exitCode": 128,
                                   "message": "exec: \"/bin/sh\": no such file"}})"),
                   inState(pod, R"({"terminated": {"reason": "Error", "exitCode": 3}})")});
    kubectlDoes("echo \"from $1\"");
    auto result = run({"run", "shop", "--", "/app", "$(MODE)"});
    EXPECT_EQ(result.exitCode, 3) << result.err;
    EXPECT_EQ(result.out, "from logs\n");
    EXPECT_EQ(base::arrayAt(bodiesOf("POST").at(1), "/spec/containers/0/command"),
              Json::array({"/app", "$$(MODE)"}));
    EXPECT_EQ(bodiesOf("DELETE").size(), 2U);
}

TEST_F(RemoteVerbs, WrongUsageOrAMissingKubectlCreatesNothing) {
    EXPECT_THAT(run({"run", "shop"}).err, HasSubstr("name the command after --"));
    EXPECT_THAT(run({"run", "shop", "ls", "--", "-l"}).err, HasSubstr("whole command after --"));
    auto unasked = run({"queue", "purge", "shop"});
    EXPECT_EQ(unasked.exitCode, 2);
    EXPECT_THAT(unasked.err, HasSubstr("--yes"));
    EXPECT_EQ(calls(), "");
    std::filesystem::remove(folder_ + "/kubectl");
    EXPECT_THAT(run({"run", "shop", "--", "true"}).err,
                HasSubstr("kubectl, which is not in the PATH"));
    EXPECT_TRUE(bodiesOf("POST").empty());
}

TEST_F(RemoteVerbs, AMissingServerIsNamed) {
    withSpec(R"({"cache": {"purpose": "Session"}})");
    EXPECT_THAT(run({"psql", "shop"}).err, HasSubstr("shop has no `database`"));
    EXPECT_THAT(run({"queue", "list", "shop"}).err, HasSubstr("shop has no `queue`"));
    EXPECT_THAT(run({"port-forward", "shop", "cache"}).err, HasSubstr("use `sessions`"));
}

// A primary on a lost node keeps its label.
TEST_F(RemoteVerbs, PsqlWaitsForThePodBehindTheWriteService) {
    cluster_.answer(kPods, {podList({podNamed("shop-pg-0"), podNamed("shop-pg-1", "10.0.0.2")})});
    cluster_.answer(kWriteEndpoints, {{404}, leadingTo("10.0.0.2")});
    auto result = run({"psql", "shop", "--", "-c", "select 1"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(calls(),
                AllOf(HasSubstr("[shop-pg-1][-c][postgres]"), HasSubstr("[-c][select 1]\n"),
                      HasSubstr("PGOPTIONS='-c search_path=public'")));

    cluster_.answer(kWriteEndpoints, {{404}});
    auto none = run({"psql", "shop", "--timeout", "1"});
    EXPECT_EQ(none.exitCode, 1);
    EXPECT_THAT(none.err, HasSubstr("has no primary after 1 s"));
}

TEST_F(RemoteVerbs, RedisCliGoesThroughTheProxyOfAReadyMember) {
    auto member = podNamed("shop-sessions-1");
    member["spec"]["containers"].push_back(
        parsed(R"({"name": "proxy", "ports": [{"containerPort": 6380}]})"));
    auto unready = podNamed("shop-sessions-0");
    unready["status"].erase("conditions");
    withSpec(R"({"cache": {"purpose": "CacheAndSession"}})");
    cluster_.answer(kPods, {podList({unready, member})});
    EXPECT_EQ(run({"redis-cli", "shop", "--set", "sessions", "--", "get", "a"}).exitCode, 0);
    EXPECT_THAT(targets(), HasSubstr("scalableapp.dev/set=sessions"));
    EXPECT_THAT(calls(), AllOf(HasSubstr("[shop-sessions-1][-c][redis]"), HasSubstr("-p 6380"),
                               HasSubstr("[get][a]\n")));
}

TEST_F(RemoteVerbs, PortForwardKeepsItsPortAndFollowsThePrimary) {
    cluster_.answer(kPods, {podList({podNamed("shop-pg-0"), podNamed("shop-pg-1", "10.0.0.2")})});
    cluster_.answer(kWriteEndpoints, {leadingTo("10.0.0.1"), leadingTo("10.0.0.2")});
    kubectlDoes("echo 'Forwarding from 127.0.0.1:41234 -> 5432'; exec /bin/sleep 600");
    const e2e::Background forward(
        commandLine({"port-forward", "shop", "database", "--port", "0", "-o", "json"}),
        folder_ + "/printed");
    ASSERT_TRUE(comesTrue([&] { return printed().find("now forwarding") != std::string::npos; }))
        << printed();
    EXPECT_THAT(calls(), AllOf(HasSubstr("[pod/shop-pg-0][:5432]"),
                               HasSubstr("[pod/shop-pg-1][41234:5432]")));
    const auto told = parsed(printed().substr(0, printed().find("now forwarding")));
    EXPECT_EQ(base::intAt(told, "/port"), 41234);
    EXPECT_THAT(base::textAt(told, "/login"), testing::StartsWith("PGPASSWORD=$(kubectl "));
    EXPECT_THAT(targets(), Not(HasSubstr("secrets")));
}

TEST_F(RemoteVerbs, PortForwardNamesTheFlagForAPortThatIsTaken) {
    cluster_.answer(kPods, {podList({podNamed("shop-rabbitmq-0")})});
    kubectlDoes("echo 'error: unable to listen on any of the requested ports' >&2; exit 1");
    auto result = run({"port-forward", "shop", "queue"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.err, AllOf(HasSubstr("unable to listen"), HasSubstr("--port")));
    EXPECT_THAT(calls(), HasSubstr("[5672:5672]"));
}

TEST_F(RemoteVerbs, LogsAreMergedByTimeAndCannotSteerTheTerminal) {
    cluster_.answer(kPods, {podList({podNamed("a"), podNamed("b"),
                                     inState(podNamed("unstarted"), R"({"waiting": {}})")})});
    cluster_.answer(kPods + "/a/log",
                    {{200, "2026-01-01T10:00:01.5Z one\n2026-01-01T10:00:03Z \033[2Jthree"}});
    cluster_.answer(kPods + "/b/log", {{200, "2026-01-01T11:00:02+01:00 two\n"}});
    auto result = run({"logs", "shop"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_EQ(result.out, "[a] one\n[b] two\n[a] \\u001b[2Jthree\n");
    EXPECT_THAT(targets(), AllOf(HasSubstr("in (web,canary,workers,migration,jobs)"),
                                 HasSubstr("tailLines=100"), Not(HasSubstr("unstarted"))));

    auto lines = run({"logs", "--tier", "database", "--tier", "queue", "shop", "-o", "json"}).out;
    EXPECT_EQ(base::textAt(parsed(lines.substr(0, lines.find('\n'))), "/line"), "one");
    EXPECT_THAT(targets(), HasSubstr("in (database,queue)"));
    EXPECT_EQ(run({"logs", "shop", "-c", "other"}).exitCode, 1);
}

TEST_F(RemoteVerbs, LogsOfARequestAreFoundInWholeLogsFromTheEdgeOn) {
    cluster_.answer(kPods, {podList({podNamed("a")})});
    cluster_.answer(kPods + "/a/log", {{200,
                                        "2026-01-01T10:00:01Z {\"requestId\":\"abc123\"}\n"
                                        "2026-01-01T10:00:02Z id=abc1234\n"
                                        "2026-01-01T10:00:03Z xabc123 and abc123\n"}});
    auto result = run({"logs", "shop", "--request", "abc123"});
    EXPECT_EQ(result.out, "[a] {\"requestId\":\"abc123\"}\n[a] xabc123 and abc123\n") << result.err;
    EXPECT_THAT(targets(), AllOf(HasSubstr("jobs,cdn,loadBalancer,database,sharding)"),
                                 Not(HasSubstr("tailLines"))));
    EXPECT_EQ(run({"logs", "shop", "--request", "abc123", "--tail", "7"}).exitCode, 0);
    EXPECT_THAT(targets(), HasSubstr("tailLines=7"));

    result = run({"logs", "shop", "--request", "other"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.err, HasSubstr("monitoring.requestLogs"));
    EXPECT_EQ(run({"logs", "shop", "--request", ""}).exitCode, 2);
}

TEST_F(RemoteVerbs, LogsAreFilteredByAgeAndPattern) {
    cluster_.answer(kPods, {podList({podNamed("a")})});
    cluster_.answer(kPods + "/a/log", {{200, "2026-01-01T10:00:01Z ERROR 1\n2026-01-01T10:00:02Z " +
                                                 std::string(200000, 'x')}});
    EXPECT_EQ(run({"logs", "shop", "--since", "1h30m", "--grep", "^(x.*y|ERROR)"}).out,
              "[a] ERROR 1\n");
    EXPECT_THAT(targets(), AllOf(HasSubstr("sinceSeconds=5400"), Not(HasSubstr("tailLines"))));
    for (const char* bad : {"--since=10", "--since=-1m", "--since=99999999d", "--grep=("}) {
        EXPECT_EQ(run({"logs", "shop", bad}).exitCode, 2) << bad;
    }
}

TEST_F(RemoteVerbs, RunSetsVariablesAsText) {
    cluster_.answer(kPods, {{403}});
    run({"run", "shop", "--env", "A=$(B)=c", "--", "true"});
    EXPECT_THAT(cluster_.requests().back().body, HasSubstr(R"({"name":"A","value":"$$(B)=c"})"));
    EXPECT_EQ(run({"run", "shop", "--env", "A", "--", "true"}).exitCode, 2);
}

TEST_F(RemoteVerbs, LogsFollowNewPodsAndRepeatNoLineAfterABreak) {
    const std::string first = "2026-01-01T10:00:01.1Z one\n";
    cluster_.answer(kPods, {podList({podNamed("a")}), podList({podNamed("a"), podNamed("b")})});
    cluster_.answer(kPods + "/a/log",
                    {{200, first}, {200, first + "2026-01-01T10:00:01.2Z two\n"}});
    cluster_.answer(kPods + "/b/log", {{200, "2026-01-01T10:00:05Z no line feed"}});
    const e2e::Background logs(commandLine({"logs", "shop", "-f"}), folder_ + "/printed");
    ASSERT_TRUE(comesTrue([&] { return std::ranges::count(printed(), '\n') >= 3; })) << printed();
    EXPECT_THAT(printed(), testing::AnyOf("[a] one\n[a] two\n[b] no line feed\n",
                                          "[a] one\n[b] no line feed\n[a] two\n"));
    EXPECT_THAT(targets(), HasSubstr("/b/log?timestamps=true&container=task&follow=true"));
}

TEST_F(RemoteVerbs, LogsThatMayNotBeReadEndTheCommand) {
    cluster_.answer(kPods, {podList({podNamed("a")})});
    cluster_.answer(kPods + "/a/log", {{403}});
    EXPECT_EQ(run({"logs", "shop"}).exitCode, 1);
    EXPECT_EQ(run({"logs", "shop", "-f"}).exitCode, 1);
}

}  // namespace
}  // namespace remote_verbs_test
