#include "cli/database/import_command.h"

#include <chrono>
#include <iostream>
#include <thread>

#include "base/clock.h"
#include "base/json.h"
#include "cli/common/lookup.h"
#include "plan/database/import.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

constexpr std::chrono::milliseconds kPollEvery{250};

// Returns the entry of `status.operations` for this request, or null until that operation has
// ended.
const Json* answerTo(const Json& app, const std::string& request) {
    for (const auto& operation : base::arrayAt(app, "/status/operations")) {
        const auto step = textAt(operation, "/step");
        if (textAt(operation, "/parameters/request") == request &&
            (step == plan::kSucceeded || step == plan::kFailed)) {
            return &operation;
        }
    }
    return nullptr;
}

int report(const Globals& globals, const std::string& name, const Json& operation) {
    const auto message = textAt(operation, "/message");
    if (textAt(operation, "/step") == plan::kFailed) {
        return complain(message, kFailed);
    }
    std::cout << (globals.output == "text"
                      ? name + ": " + message + "\n"
                      : render({{"name", name}, {"operation", operation}}, globals.output));
    return kOk;
}

int ask(const Globals& globals, const ImportFlags& flags, const std::string& kind) {
    return withApp(globals, flags.name, [&](const NamedApp& app) {
        if (auto why = whyNoImportRequest(app.json, kind); !why.empty()) {
            return complain(why, kFailed);
        }
        const auto request = kind + " " + base::formatTime(base::systemClock().wall()) +
                             (flags.acceptLoss ? " accept-loss" : "");
        const kube::ObjectKey members{app.key.namespace_, app.key.name + "-pg"};
        const Json patch{{"metadata", {{"annotations", {{plan::kImportRequest, request}}}}}};
        auto asked = app.client.patch(*reconcile::childType("apps/v1", "StatefulSet"), members,
                                      kube::PatchType::MergePatch, patch, {});
        if (!asked) {
            return complain("StatefulSet \"" + members.name + "\": " + asked.error().str(),
                            kFailed);
        }
        const auto until =
            std::chrono::steady_clock::now() + std::chrono::seconds(flags.timeoutSeconds);
        for (; std::chrono::steady_clock::now() < until; std::this_thread::sleep_for(kPollEvery)) {
            auto now = app.again();
            if (!now && !now.error().transient()) {
                return complainOfApp(app.key, now.error());
            }
            const Json object = now ? (*now)->json() : Json();
            if (const auto* answer = answerTo(object, request)) {
                return report(globals, flags.name, *answer);
            }
        }
        return complain("no answer after " + std::to_string(flags.timeoutSeconds) +
                            " s, and the request stands: see `kubectl scalableapp status " +
                            flags.name + "`",
                        kFailed);
    });
}

}  // namespace

std::string whyNoImportRequest(const Json& app, const std::string& kind) {
    const auto name = textAt(app, "/metadata/name");
    const auto step = textAt(app, "/status/database/import/step");
    if (base::at(app, "/spec/database/import") == nullptr) {
        return name + " has no `database.import`";
    }
    if (textAt(app, "/spec/management") == "Observe") {
        return name + " is paused: `kubectl scalableapp resume " + name + "` first";
    }
    if (step == "Done" || step == "Cancelled") {
        return "the import of " + name + " has already ended: " + step;
    }
    if (textAt(app, "/status/database/primary").empty() ||
        (kind == plan::kCutover && step != "Following")) {
        return "the import of " + name + " is not that far: see `kubectl scalableapp status " +
               name + "`";
    }
    return "";
}

int cutoverCommand(const Globals& globals, const ImportFlags& flags) {
    return ask(globals, flags, plan::kCutover);
}

int cancelImportCommand(const Globals& globals, const ImportFlags& flags) {
    return ask(globals, flags, plan::kCancelImport);
}

}  // namespace cli
