#include "cli/release/canary_command.h"

#include <format>
#include <iostream>
#include <string>
#include <vector>

#include "base/json.h"
#include "base/text.h"
#include "cli/common/declare.h"
#include "cli/common/lookup.h"
#include "cli/common/options.h"
#include "cli/common/table.h"
#include "plan/canary/record.h"

namespace cli {
namespace {

using base::Json;

struct CanaryFlags {
    std::string name;
};

int withCanary(const Globals& globals, const std::string& name,
               const std::function<int(const NamedApp&, const api::AppStatus&)>& use) {
    return withApp(globals, name, [&](const NamedApp& app) {
        if (base::at(app.json, "/spec/web/canary") == nullptr) {
            return complain(name + " does not test its releases: set `web.canary`", kFailed);
        }
        return use(app, api::statusIn<api::AppStatus>(app.json));
    });
}

std::string canaryVerbLine(const NamedApp& app, const std::string& verb) {
    return "kubectl scalableapp release " + verb + " " + app.key.name + " -n " + app.key.namespace_;
}

std::string canaryStatusText(const NamedApp& app, const api::CanaryStatus& record) {
    if (record.release.empty()) {
        return app.key.name + ": no release to test\n";
    }
    std::string out = std::format("{}: {}: {}", app.key.name, base::oneLine(record.image),
                                  api::word(record.step));
    out += record.reason.empty() ? "\n" : " (" + record.reason + ")\n";
    if (!record.message.empty()) {
        out += base::oneLine(record.message) + "\n";
    }
    if (record.step == api::CanaryStep::Testing) {
        out += std::to_string(record.percent) + " % of the visitors get it; the test ends at " +
               base::formatTime(record.endsAt);
        out += record.isInDoubt() ? ", or up to " + std::to_string(plan::kLongestOvertime.count()) +
                                        " s later while the result is unclear\n"
                                  : "\n";
    } else if (record.step == api::CanaryStep::Suspended) {
        out += "the test starts again after the maintenance\n";
    }
    if (record.percent > 0) {
        const auto row = [](const char* side, const api::VisitorCounts& counts) {
            return std::vector<std::string>{
                side, std::to_string(counts.visitors), std::to_string(counts.failed),
                std::to_string(counts.slow), std::to_string(counts.rejected)};
        };
        out += "\n" + alignedTable({{"RELEASE", "VISITORS", "FAILED", "SLOW", "4XX"},
                                    row("new", *record.ofNew),
                                    row("old", *record.ofOld)});
    }
    std::string next;
    for (const std::string verb : {"promote", "abort", "retry"}) {
        if (plan::canaryRequestApplies(verb, record.step)) {
            next += "to " + verb + " it: " + canaryVerbLine(app, verb) + "\n";
        }
    }
    return next.empty() ? out : out + "\n" + next;
}

int canaryStatusCommand(const Globals& globals, const CanaryFlags& flags) {
    return withCanary(globals, flags.name, [&](const NamedApp& app, const api::AppStatus& status) {
        std::cout << (globals.output == "text"
                          ? canaryStatusText(app, *status.canary)
                          : render(plan::canaryJson(*status.canary), globals.output));
        return kOk;
    });
}

// Returns why the operator would ignore `verb` (promote, abort or retry), or "" if it would act.
std::string whyNotRequest(const NamedApp& app, const api::AppStatus& status,
                          const std::string& verb) {
    const auto& record = *status.canary;
    if (base::viewAt(app.json, "/spec/management") == "Observe") {
        return "the operator only observes: run `kubectl scalableapp resume " + app.key.name +
               "` first";
    }
    if (status.observedGeneration < base::intAt(app.json, "/metadata/generation")) {
        return "the operator has not seen the last change of the spec yet: try again in a moment";
    }
    if (plan::canaryRequestApplies(verb, record.step)) {
        return "";
    }
    const bool tooLate = verb == "abort" && record.isAccepted();
    return "there is no release to " + verb + " in the step " + api::word(record.step) +
           (tooLate ? "; to go back: " + canaryVerbLine(app, "rollback")
                    : "; see: " + canaryVerbLine(app, "status"));
}

int requestOfCanary(const Globals& globals, const CanaryFlags& flags, const std::string& verb) {
    return withCanary(globals, flags.name, [&](const NamedApp& app, const api::AppStatus& status) {
        const auto& record = *status.canary;
        if (const auto why = whyNotRequest(app, status, verb); !why.empty()) {
            return complain(flags.name + ": " + why, kFailed);
        }
        api::ScalableApp named;
        named.name = app.key.name;
        const kube::ObjectKey key{app.key.namespace_, plan::canaryName(named)};
        Json patch;
        patch["metadata"]["annotations"][plan::kCanaryRequestAnnotation] =
            verb + " " + record.release;
        const auto done = app.client.patch({"apps", "v1", "deployments", "Deployment", true}, key,
                                           kube::PatchType::MergePatch, patch, {});
        if (!done) {
            return complain("Deployment \"" + key.name + "\": " + done.error().str(), kFailed);
        }
        std::cout << (globals.output == "text"
                          ? "asked the operator to " + verb + " " + base::oneLine(record.image) +
                                "; to follow it: " + canaryVerbLine(app, "status") + "\n"
                          : render({{"name", flags.name},
                                    {"request", verb},
                                    {"release", record.release},
                                    {"image", record.image}},
                                   globals.output));
        return kOk;
    });
}

}  // namespace

void declareCanaryVerbs(CLI::App& release, CommandLine& line) {
    const auto declare = [&](const char* name, const char* about,
                             int (*run)(const Globals&, const CanaryFlags&)) {
        auto [command, flags] = declareVerb<CanaryFlags>(release, line, name, about, run);
        addName(*command, flags->name);
        addOutput(*command, line.globals);
    };
    declare("status", "show how the visitors of the canary fare", canaryStatusCommand);
    declare("promote", "give everyone the tested or withdrawn release now",
            [](const Globals& globals, const CanaryFlags& flags) {
                return requestOfCanary(globals, flags, "promote");
            });
    declare("abort", "withdraw the release that is being tested",
            [](const Globals& globals, const CanaryFlags& flags) {
                return requestOfCanary(globals, flags, "abort");
            });
    declare("retry", "test a withdrawn release again",
            [](const Globals& globals, const CanaryFlags& flags) {
                return requestOfCanary(globals, flags, "retry");
            });
}

}  // namespace cli
