#include "cli/pods/run_pod.h"

#include "api/common_metadata.h"
#include "api/labels.h"
#include "plan/common/names.h"
#include "plan/database/sharding/bindings.h"
#include "plan/pod/program_pod.h"

namespace cli {
namespace {

// The script that keeps the container alive while the user's command runs through exec. The kubelet
// signals only process 1, so the script forwards SIGTERM to the command and waits for it. In a
// shared process namespace the script is not process 1, and forwards nothing.
constexpr const char* kIdleScript =
    "trap '[ $$ = 1 ] && kill -TERM -1 && while kill -0 -1; do sleep 1; done; exit 0' "
    "TERM INT QUIT HUP USR1 USR2 WINCH; "
    "exec 2>/dev/null; while read -r line; do :; done";

// Escapes each $, because Kubernetes expands $(NAME) in a command and reduces $$ to $.
std::string unexpanded(const std::string& word) {
    std::string out;
    for (const char c : word) {
        out.append(c == '$' ? 2 : 1, c);
    }
    return out;
}

base::Result<base::Json> podRunning(const api::ScalableApp& app, int64_t timeoutSeconds,
                                    std::vector<std::string> command, bool direct) {
    for (auto& word : command) {
        word = unexpanded(word);
    }
    plan::Task task;
    task.tier = api::kRunTier;
    task.command = std::move(command);
    task.timeoutSeconds = timeoutSeconds;
    task.direct = direct;
    if (direct) {
        plan::addDirectUrls(app, std::nullopt, true, task.settings.env);
    }
    auto pod = plan::taskPod(app, task);
    if (!pod) {
        return pod;
    }
    auto out = plan::childOf(app, "v1", "Pod", "", api::kRunTier);
    auto& metadata = out["metadata"];
    metadata.update(pod->at("metadata"));
    metadata.erase("name");
    metadata["generateName"] = app.name + "-run-";
    api::addCommonMetadata(app.commonMetadata, metadata);
    // A plain owner reference is enough to delete the pod with the application. Setting
    // blockOwnerDeletion would require more permissions from the user.
    if (metadata.contains("ownerReferences")) {
        metadata["ownerReferences"][0].erase("controller");
        metadata["ownerReferences"][0].erase("blockOwnerDeletion");
    }
    out["spec"] = pod->at("spec");
    out["spec"]["containers"][0]["stdin"] = true;
    return out;
}

}  // namespace

base::Result<std::vector<api::EnvVar>> variablesOfRun(const std::vector<std::string>& assignments) {
    std::vector<api::EnvVar> out;
    for (const auto& assignment : assignments) {
        const auto equals = assignment.find('=');
        if (equals == 0 || equals == std::string::npos) {
            return base::fail("--env takes NAME=VALUE, as in --env DEBUG=1");
        }
        out.emplace_back().name = assignment.substr(0, equals);
        out.back().value = unexpanded(assignment.substr(equals + 1));
    }
    return out;
}

base::Result<base::Json> idlePod(const api::ScalableApp& app, int64_t timeoutSeconds, bool direct) {
    return podRunning(app, timeoutSeconds, {kIdleShell, "-c", kIdleScript}, direct);
}

base::Result<base::Json> commandPod(const api::ScalableApp& app, int64_t timeoutSeconds,
                                    const std::vector<std::string>& command, bool terminal,
                                    bool direct) {
    auto out = podRunning(app, timeoutSeconds, command, direct);
    if (out) {
        (*out)["spec"]["containers"][0].update({{"stdinOnce", true}, {"tty", terminal}});
    }
    return out;
}

}  // namespace cli
