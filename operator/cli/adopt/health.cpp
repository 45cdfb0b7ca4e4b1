#include "cli/adopt/health.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "plan/pod/web_pods.h"

namespace cli::adopt {
namespace {

using base::Json;

// Kubernetes' own, where a Deployment says nothing.
constexpr int64_t kGraceSeconds = 30;
constexpr int64_t kPeriodSeconds = 10;
constexpr int64_t kFailures = 3;

constexpr const char* kProbes[] = {"startupProbe", "readinessProbe", "livenessProbe"};

// Empty: the probe is no plain HTTP request.
std::optional<int64_t> portAsked(const Json& container, const char* probe) {
    const auto* request = base::at(container, std::string("/") + probe + "/httpGet");
    return request == nullptr || request->contains("scheme") || request->contains("host")
               ? std::nullopt
               : base::intAt(*request, "/port");
}

// Empty: the probe is no plain HTTP request to that port.
std::string pathAsked(const Json& container, const char* probe, int64_t port) {
    return portAsked(container, probe) == port
               ? base::textAt(container, std::string("/") + probe + "/httpGet/path", "/")
               : "";
}

// How long a pod may take until it is restarted for not answering.
int64_t patience(const Json& container) {
    for (const char* name : {"startupProbe", "livenessProbe"}) {
        if (const auto* probe = base::at(container, std::string("/") + name)) {
            return probe->value("initialDelaySeconds", int64_t{0}) +
                   probe->value("periodSeconds", kPeriodSeconds) *
                       probe->value("failureThreshold", kFailures);
        }
    }
    return 0;
}

// Of a hook that does nothing but wait, as `sleep` or as a command.
std::optional<int64_t> secondsWaited(const Json& hook) {
    if (auto seconds = base::intAt(hook, "/sleep/seconds")) {
        return seconds;
    }
    std::vector<std::string> words;
    for (const auto& argument : base::arrayAt(hook, "/exec/command")) {
        std::istringstream in(argument.get<std::string>());
        for (std::string word; in >> word;) {
            words.push_back(word.substr(word.rfind('/') + 1));
        }
    }
    std::erase_if(words, [](const auto& word) {
        return word == "sh" || word == "bash" || word == "-c" || word == "-ec";
    });
    bool sleeps = words.size() == 2 && words[0] == "sleep" &&
                  words[1].find_first_not_of("0123456789") == std::string::npos;
    return sleeps ? std::optional(std::strtoll(words[1].c_str(), nullptr, 10)) : std::nullopt;
}

// Times that nobody chose are the operator's.
void settleProbe(const Json& ours, const std::string& name, const Draft& draft, Json& probe) {
    probe.erase("initialDelaySeconds");
    if (name == "startupProbe") {
        // `startupSeconds` has them.
        probe.erase("periodSeconds");
        probe.erase("failureThreshold");
    }
    for (const char* kind : {"httpGet", "tcpSocket"}) {
        if (probe.contains(kind) && probe[kind].value("port", Json()) == draft.app().web.port) {
            probe[kind]["port"] = plan::kWebPort;
        }
    }
    for (const char* field : {"periodSeconds", "timeoutSeconds", "failureThreshold"}) {
        if (!probe.contains(field) && ours.contains(field)) {
            probe[field] = ours.at(field);
        }
    }
}

// The time that the program has after it is told to end never becomes shorter.
void settleEnd(const Json& ours, const Draft& draft, Json& spec) {
    auto& main = spec["containers"][0];
    auto grace = spec.value("terminationGracePeriodSeconds", kGraceSeconds);
    const auto* hook = base::at(main, "/lifecycle/preStop");
    auto waited = hook == nullptr ? std::optional(int64_t{0}) : secondsWaited(*hook);
    if (!waited) {
        spec["terminationGracePeriodSeconds"] = grace;
        return;
    }
    main["lifecycle"]["preStop"] = ours.at("lifecycle").at("preStop");
    spec["terminationGracePeriodSeconds"] =
        draft.app().web.drainSeconds + std::max(grace - *waited, kGraceSeconds);
}

}  // namespace

void putHealth(const Json& pod, Draft& draft) {
    const auto& main = pod.at("spec").at("containers").at(0);
    const int64_t port = portAsked(main, "readinessProbe").value_or(draft.app().web.port);
    if (port != draft.app().web.port) {
        draft.put("/spec/web/health/port", port);
    }
    auto ready = pathAsked(main, "readinessProbe", port);
    auto alive = pathAsked(main, "livenessProbe", port);
    if (!ready.empty() || !alive.empty()) {
        draft.put("/spec/web/health/path", ready.empty() ? alive : ready);
    }
    if (!ready.empty() && !alive.empty() && alive != ready) {
        draft.put("/spec/web/health/livenessPath", alive);
    }
    if (patience(main) > draft.app().web.health.startupSeconds) {
        draft.put("/spec/web/health/startupSeconds", patience(main));
    }
    const auto* hook = base::at(main, "/lifecycle/preStop");
    auto waited = hook == nullptr ? std::nullopt : secondsWaited(*hook);
    if (waited && *waited > 0) {
        draft.put("/spec/web/drainSeconds", *waited);
    }
}

void settleHealth(const Json& ours, Json& pod, Draft& draft) {
    auto& main = pod["spec"]["containers"][0];
    const auto& own = ours.at("spec").at("containers").at(0);
    if (!main.contains("readinessProbe")) {
        main["readinessProbe"] = {{"tcpSocket", {{"port", plan::kWebPort}}}};
        draft.note(
            "the Deployment has no readinessProbe: new pods count as ready once they take "
            "connections; set `health.path` and take the probe out of the patch, where they have "
            "a path that says more");
    }
    if (main.contains("livenessProbe") && !main.contains("startupProbe")) {
        main["startupProbe"] = Json(main["livenessProbe"]);
    }
    for (const char* name : kProbes) {
        if (main.contains(name)) {
            settleProbe(own.value(name, Json::object()), name, draft, main[name]);
        }
    }
    settleEnd(own, draft, pod["spec"]);
}

}  // namespace cli::adopt
