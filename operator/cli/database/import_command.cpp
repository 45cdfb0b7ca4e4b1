#include "cli/database/import_command.h"

#include <chrono>
#include <format>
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

int report(const Globals& globals, const std::string& name, const api::OperationStatus& operation) {
    if (operation.isAt(api::OperationStep::Failed)) {
        return complain(operation.message, kFailed);
    }
    std::cout << (globals.output == "text"
                      ? std::format("{}: {}\n", name, operation.message)
                      : render({{"name", name}, {"operation", api::toJson(operation)}},
                               globals.output));
    return kOk;
}

int ask(const Globals& globals, const ImportFlags& flags, api::OperationKind kind) {
    return withApp(globals, flags.name, [&](const NamedApp& app) {
        if (auto why = whyNoImportRequest(app.json, kind); !why.empty()) {
            return complain(why, kFailed);
        }
        const auto request = api::word(kind) + " " + base::formatTime(base::systemClock().wall()) +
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
            const auto status = api::statusIn<api::AppStatus>(now ? (*now)->json() : Json());
            for (const auto& operation : status.operations) {
                if (operation.parameter("request") == request && !operation.running()) {
                    return report(globals, flags.name, operation);
                }
            }
        }
        return complain("no answer after " + std::to_string(flags.timeoutSeconds) +
                            " s, and the request stands: see `kubectl scalableapp status " +
                            flags.name + "`",
                        kFailed);
    });
}

}  // namespace

std::string whyNoImportRequest(const Json& app, api::OperationKind kind) {
    const auto name = textAt(app, "/metadata/name");
    const auto database = api::statusIn<api::AppStatus>(app).database;
    const auto step = database->import->step;
    if (base::at(app, "/spec/database/import") == nullptr) {
        return name + " has no `database.import`";
    }
    if (textAt(app, "/spec/management") == "Observe") {
        return name + " is paused: `kubectl scalableapp resume " + name + "` first";
    }
    if (step == api::ImportStep::Done || step == api::ImportStep::Cancelled) {
        return "the import of " + name + " has already ended: " + api::word(step);
    }
    if (database->primary.empty() ||
        (kind == api::OperationKind::Cutover && step != api::ImportStep::Following)) {
        return "the import of " + name + " is not that far: see `kubectl scalableapp status " +
               name + "`";
    }
    return "";
}

int cutoverCommand(const Globals& globals, const ImportFlags& flags) {
    return ask(globals, flags, api::OperationKind::Cutover);
}

int cancelImportCommand(const Globals& globals, const ImportFlags& flags) {
    return ask(globals, flags, api::OperationKind::CancelImport);
}

}  // namespace cli
