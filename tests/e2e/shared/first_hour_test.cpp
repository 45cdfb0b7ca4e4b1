// The mistakes of the first hour, all at once in one namespace: each is named with what mends it, and
// the command that is printed for it works.
#include <algorithm>
#include <iterator>
#include <sstream>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

struct Mistake {
    const char* name;
    std::string web;  // beside the image
    std::vector<std::string> words;
    const char* remedy;
    std::string image = {};  // empty: the shop's
};

std::string patched(const std::string& spec) {
    return "overrides: {podTemplatePatch: '{\"spec\":" + spec + "}'}";
}

std::string container(const std::string& name, const std::string& more) {
    return R"({"name":")" + name + R"(","image":")" + shopImage() + "\"," + more +
           R"(,"securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}})";
}

std::string volume(const std::string& source) {
    return patched(
        R"({"containers":[{"name":"web","volumeMounts":[{"name":"v","mountPath":"/v"}]}],"volumes":[{"name":"v",)" +
        source + "}]}");
}

std::vector<Mistake> mistakes() {
    const std::string fails = R"("args":["--no-such-flag"])";
    return {
        {"root", "replicas: 1", {"run as root"}, "numeric USER", "base:1"},
        {"path",
         "health: {path: /no/such, startupSeconds: 6}",
         {"NotReady: GET /no/such at port 8080", "404"},
         "`web.health.path`"},
        {"port",
         "port: 9999, health: {startupSeconds: 6}",
         {"NotReady", "at port 9999", "nothing listens there"},
         "`web.port`"},
        {"configmap",
         volume(R"("configMap":{"name":"no-such"})"),
         {"FailedMount", "configmap \"no-such\" not found"},
         "create that ConfigMap"},
        {"claim",
         volume(R"("persistentVolumeClaim":{"claimName":"no-such"})"),
         {"Unschedulable", "persistentvolumeclaim \"no-such\" not found"},
         "create that PVC"},
        {"memory", "resources: {limits: {memory: 128m}}", {"the limit of memory is 128m"}, "128Mi"},
        {"init",
         patched("{\"initContainers\":[" + container("migrate", fails) + "]}"),
         {"CrashLoopBackOff in container \"migrate\": exit code"},
         "-c migrate"},
        {"sidecar",
         patched("{\"containers\":[" + container("helper", fails) + "]}"),
         {"CrashLoopBackOff in container \"helper\": exit code"},
         "-c helper"},
        {"twin",
         patched("{\"containers\":[" + container("twin", R"("env":[])") + "]}"),
         {"CrashLoopBackOff in container \"twin\""},
         "give each container its own port"},
        {"flag", "args: [--no-such-flag]", {"CrashLoopBackOff: exit code 2"}, "logs flag-web"},
        {"program",
         "command: [/no/such]",
         {"RunContainerError", "/no/such"},
         "name a program that the image has"},
        {"secret",
         "env: [{name: A, valueFrom: {secretKeyRef: {name: no-such, key: a}}}]",
         {"CreateContainerConfigError: secret \"no-such\" not found"},
         "create that Secret"},
        {"selector",
         "overrides: {nodeSelector: {no-such: label}}",
         {"Unschedulable"},
         "`web.overrides.nodeSelector`"},
        {"cpu",
         "resources: {requests: {cpu: \"900\"}}",
         {"Unschedulable", "Insufficient cpu"},
         "request less CPU in `web.resources`"},
        {"account",
         "overrides: {serviceAccountName: no-such}",
         {"ServiceAccountMissing"},
         "create that ServiceAccount"},
        {"security",
         patched("{\"hostNetwork\":true}"),
         {"PodSecurityViolation", "host"},
         "remove what it names from"},
        {"quota",
         R"(resources: {requests: {"example.com/gpu": "1"}, limits: {"example.com/gpu": "1"}})",
         {"QuotaExceeded", "example.com/gpu"},
         "raise the quota"},
        {"image", "replicas: 1", {"ImagePullBackOff"}, "correct `web.image`", "127.0.0.1:1/no:1"},
    };
}

class FirstHour : public ClusterTest {
  protected:
    std::string said(const std::string& app, const char* pointer) const {
        auto status = plugin({"status", app, "-o", "json"});
        auto view = base::parseJson(status.out);
        return view ? base::textAt(*view, pointer) : status.err;
    }

    bool isNamed(const Mistake& mistake) const {
        auto cause = said(mistake.name, "/rootCause");
        return said(mistake.name, "/whatToDo").find(mistake.remedy) != std::string::npos &&
               std::all_of(mistake.words.begin(), mistake.words.end(),
                           [&](const auto& word) { return cause.find(word) != std::string::npos; });
    }

    // As a person would who copies it from the screen.
    void expectWorks(const std::string& advice) const {
        size_t at = advice.rfind(": kubectl ");
        if (at == std::string::npos) {
            return;
        }
        std::istringstream words(advice.substr(at + 10));
        std::vector<std::string> args{std::istream_iterator<std::string>(words), {}};
        auto done = cluster(args);
        EXPECT_TRUE(done.ok()) << advice << "\n" << done.err;
    }
};

TEST_F(FirstHour, EachMistakeIsNamedWithACommandThatWorks) {
    apply(
        "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: gpus}\n"
        "spec: {hard: {requests.example.com/gpu: 0}}\n");
    auto open = mistakes();
    for (const auto& mistake : open) {
        auto yaml = appYaml(mistake.name, mistake.web);
        if (!mistake.image.empty()) {
            yaml.replace(yaml.find(shopImage()), shopImage().size(), mistake.image);
        }
        apply(yaml);
    }
    EXPECT_TRUE(eventually(150s, "all are named", [&] {
        std::erase_if(open, [&](const Mistake& mistake) { return isNamed(mistake); });
        return open.empty();
    }));
    for (const auto& mistake : open) {
        ADD_FAILURE() << mistake.name << ": " << said(mistake.name, "/rootCause")
                      << "\n  what to do: " << said(mistake.name, "/whatToDo");
    }
    for (const auto& mistake : mistakes()) {
        expectWorks(said(mistake.name, "/whatToDo"));
    }
    // The kubelet has restarted it meanwhile: the probe stays the cause.
    for (const auto& mistake : mistakes()) {
        if (mistake.name == std::string("path") || mistake.name == std::string("port")) {
            EXPECT_TRUE(isNamed(mistake)) << said(mistake.name, "/rootCause");
        }
    }
}

}  // namespace
