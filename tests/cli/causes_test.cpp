// The plugin takes causes from the fields of the status, and never from its messages.
#include "cli/status/causes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/common/yaml.h"
#include "cli/page/rows.h"

namespace causes_test {
namespace {

using base::Json;

Json parsed(const std::string& yaml) {
    return cli::parseYaml(yaml).value().front().value;
}

// Its container `proxy` keeps crashing.
Json crashingPod(const std::string& name) {
    auto pod = parsed(R"(
metadata: {labels: {scalableapp.dev/tier: web}}
spec: {containers: [{name: web, image: new}, {name: proxy}]}
status:
  containerStatuses:
    - {name: web, ready: true}
    - {name: proxy, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 3}}}
)");
    pod["metadata"]["name"] = name;
    return pod;
}

class PluginCauses : public testing::Test {
  protected:
    void addCondition(const char* type, const char* reason, const char* message) {
        app_["status"]["conditions"].push_back(
            {{"type", type}, {"status", "False"}, {"reason", reason}, {"message", message}});
    }

    void expectCommandsFor(const std::string& pod) const {
        const auto view = cli::viewOf(app_, {.pods = pods_});
        EXPECT_EQ(view.whatToDo, "see why: kubectl -n ns logs " + pod + " -c proxy --previous");
        EXPECT_EQ(view.rollback, "kubectl scalableapp release rollback shop -n ns");
        const auto program = cli::failingProgram(view.status, pods_).value_or(cli::Program{});
        EXPECT_EQ(program.pod, pod);
        EXPECT_EQ(program.container, "proxy");
    }

    std::string remedyOfWebRow() const {
        return base::textAt(cli::page::rowsOf({app_, {}, cli::viewOf(app_, {})}, {}), "/0/remedy");
    }

    Json app_ = parsed("{metadata: {name: shop, namespace: ns}, spec: {web: {image: new}}}");
    std::vector<Json> pods_{crashingPod("a"), crashingPod("b"), parsed(R"(
metadata: {name: earlier, labels: {scalableapp.dev/tier: web}}
spec: {containers: [{name: web, image: old}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
)")};
};

TEST_F(PluginCauses, ARewordedMessageBreaksNoCommand) {
    addCondition("Ready", "CrashLoopBackOff", "A sidecar keeps crashing.");
    app_["status"]["rootCause"] = parsed(
        "{tier: web, reason: CrashLoopBackOff, pod: b, container: proxy, message: It crashes.}");
    expectCommandsFor("b");
    EXPECT_EQ(cli::viewOf(app_, {}).rootCause, "It crashes.");
}

TEST_F(PluginCauses, AnotherPodStandsInForOneThatIsGone) {
    addCondition("Ready", "CrashLoopBackOff", "A sidecar keeps crashing.");
    app_["status"]["rootCause"] =
        parsed("{tier: web, reason: CrashLoopBackOff, pod: gone, container: proxy}");
    expectCommandsFor("a");
}

TEST_F(PluginCauses, TheFixIsTheOperators) {
    addCondition("Ready", "Unschedulable", "No node fits.");
    app_["status"]["rootCause"] = parsed("{tier: web, reason: Unschedulable, fix: label a node}");
    EXPECT_THAT(cli::viewOf(app_, {}).whatToDo, testing::StartsWith("label a node"));
}

TEST_F(PluginCauses, ATierThatIsNotTheRootCauseHasFieldsToo) {
    addCondition("WebReady", "NodeNotReady", "A node is silent.");
    app_["status"]["rootCause"] = parsed("{tier: database, reason: NodeNotReady, node: n1}");
    app_["status"]["causes"] = Json::array(
        {app_["status"]["rootCause"], parsed("{tier: web, reason: NodeNotReady, node: n2}")});
    EXPECT_EQ(remedyOfWebRow(), "see why: kubectl describe node n2");
}

TEST_F(PluginCauses, AMessageIsShownAndNeverParsed) {
    const char* message = R"(web: NodeNotReady "n3": no answer (1 pod))";
    addCondition("Ready", "NodeNotReady", message);
    const auto status = api::statusIn<api::AppStatus>(app_);
    for (const auto& cause :
         {cli::rootCauseOf(status), cli::causeOfTier(status, "web", status.conditions.front())}) {
        EXPECT_EQ(cause.message, message);
        EXPECT_EQ(cause.node, "");
    }
}

}  // namespace
}  // namespace causes_test
