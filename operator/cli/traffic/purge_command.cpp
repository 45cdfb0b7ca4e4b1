#include "cli/traffic/purge_command.h"

#include <chrono>
#include <format>
#include <iostream>
#include <thread>

#include "base/clock.h"
#include "base/json.h"
#include "cli/common/lookup.h"
#include "cli/common/token.h"

namespace cli {
namespace {

using base::Json;

constexpr std::chrono::milliseconds kPoll{250};

int finish(const Globals& globals, const std::string& name, const PurgeProgress& progress) {
    if (globals.output != "text") {
        std::cout << render(
            {{"name", name}, {"epoch", progress.epoch}, {"edgesOnEpoch", progress.edgesOnEpoch}},
            globals.output);
        return kOk;
    }
    std::cout << name << " is purged: " << progress.text << '\n';
    return kOk;
}

// Until every edge says so.
int awaitPurge(const Globals& globals, const PurgeFlags& flags, const NamedApp& app,
               int64_t generation) {
    auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(flags.timeoutSeconds);
    PurgeProgress progress;
    std::string told;
    while (std::chrono::steady_clock::now() < deadline) {
        auto now = app.again();
        if (!now && !now.error().transient()) {
            return complainOfApp(app.key, now.error());
        }
        if (now) {
            progress = purgeProgress(api::statusIn<api::AppStatus>((*now)->json()), generation);
        }
        if (progress.done) {
            return finish(globals, flags.name, progress);
        }
        if (progress.text != told && globals.output == "text") {
            std::cout << progress.text << std::endl;
            told = progress.text;
        }
        std::this_thread::sleep_for(kPoll);
    }
    return complain("not purged within " + std::to_string(flags.timeoutSeconds) +
                        " s: " + progress.text + " (it continues; see status " + flags.name + ")",
                    kFailed);
}

}  // namespace

base::Result<Json> purgePatch(const Json& app, const std::string& token) {
    auto name = base::stringAt(app, "/metadata/name").value_or("");
    if (base::at(app, "/spec/cdn") == nullptr) {
        return base::fail("ScalableApp \"" + name + "\" has no `cdn`: there is no cache to purge");
    }
    if (base::stringAt(app, "/spec/management") == "Observe") {
        return base::fail("ScalableApp \"" + name +
                          "\" is paused, so the edges would not be purged: resume it first");
    }
    return Json{{"spec", {{"cdn", {{"purgeToken", token}}}}}};
}

PurgeProgress purgeProgress(const api::AppStatus& status, int64_t generation) {
    PurgeProgress out{.text = "the operator has not seen it yet",
                      .epoch = status.cdn->epoch,
                      .edgesOnEpoch = status.cdn->edgesOnEpoch};
    if (status.observedGeneration.value_or(0) < generation) {
        return out;
    }
    const auto* ready = api::findCondition(status.conditions, "CDNReady");
    out.done = ready != nullptr && ready->status == api::kTrue;
    out.text = std::format("{} edges on epoch {}",
                           out.edgesOnEpoch.empty() ? "0/0" : out.edgesOnEpoch, out.epoch);
    if (ready != nullptr && !out.done && ready->reason != "Purging") {
        out.text = ready->message;
    }
    return out;
}

int purgeCommand(const Globals& globals, const PurgeFlags& flags) {
    return withApp(globals, flags.name, [&](const NamedApp& app) {
        auto patch = purgePatch(app.json, freshToken());
        if (!patch) {
            return complain(patch.error().message, kFailed);
        }
        auto done = app.merge(*patch);
        return done ? awaitPurge(globals, flags, app, (*done)->meta().generation)
                    : complainOfApp(app.key, done.error());
    });
}

}  // namespace cli
