#include "chaos/topology/injectors.h"

#include "api/pod.h"
#include "base/json.h"
#include "chaos/freeze/protocol.h"

namespace chaos::topology {
namespace {

ProcessUser processUserOf(const base::Json& container) {
    return {base::intAt(container, "/securityContext/runAsUser"),
            base::intAt(container, "/securityContext/runAsGroup")};
}

std::string injectorFlag(const base::Json& container, const std::string& prefix) {
    for (const auto& argument : base::arrayAt(container, "/args")) {
        if (argument.is_string() && argument.get<std::string>().starts_with(prefix)) {
            return argument.get<std::string>().substr(prefix.size());
        }
    }
    return "";
}

Injector parseInjector(const base::Json& pod, const base::Json& container) {
    Injector out;
    out.name = base::textAt(container, "/name");
    out.thaws = injectorFlag(container, "--part=") == freeze::kThaw;
    out.run = injectorFlag(container, "--run=");
    out.runUid = injectorFlag(container, "--run-uid=");
    out.containerId = injectorFlag(container, "--container=");
    base::parseTime(injectorFlag(container, "--until="), out.until);
    out.user = processUserOf(container);
    for (const auto& status : base::arrayAt(pod, "/status/ephemeralContainerStatuses")) {
        if (base::textAt(status, "/name") != out.name) {
            continue;
        }
        out.running = base::at(status, "/state/running") != nullptr;
        out.exitCode = base::intAt(status, "/state/terminated/exitCode");
        base::parseTime(base::textAt(status, "/state/terminated/finishedAt"), out.finishedAt);
        out.problem = base::textAt(status, "/state/waiting/message");
    }
    return out;
}

}  // namespace

Injection parseInjection(const base::Json& pod) {
    Injection out;
    out.container = base::textAt(api::mainContainer(pod), "/name");
    out.user = processUserOf(api::mainContainer(pod));
    out.hostPid = base::boolAt(pod, "/spec/hostPID").value_or(false);
    if (const auto status = api::mainContainerStatus(pod); status.running) {
        out.containerId = status.containerId.substr(status.containerId.rfind('/') + 1);
    }
    for (const auto& container : base::arrayAt(pod, "/spec/ephemeralContainers")) {
        ++out.ephemeralContainers;
        if (base::textAt(container, "/command/0") == freeze::kProgram &&
            base::textAt(container, "/command/1") == freeze::kVerb) {
            out.injectors.push_back(parseInjector(pod, container));
        }
    }
    return out;
}

}  // namespace chaos::topology
