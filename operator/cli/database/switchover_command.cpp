#include "cli/database/switchover_command.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <thread>
#include <utility>

#include "api/labels.h"
#include "base/json.h"
#include "cli/common/lookup.h"
#include "plan/database/sharding/clusters.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

constexpr std::chrono::milliseconds kTryAgain{250};
constexpr std::chrono::seconds kSwitchoverBeginsWithin{60};
constexpr std::chrono::seconds kQuietSwitchover{10};

const kube::ResourceType kPods{"", "v1", "pods", "Pod", true};

int say(const Globals& globals, const std::string& app, const std::string& primary,
        const char* when) {
    std::cout << (globals.output == "text"
                      ? primary + " takes the writes of " + app + " " + when + "\n"
                      : render({{"name", app}, {"primary", primary}}, globals.output));
    return kOk;
}

// Empty when the pod is a standby that follows, or when the status lists no members.
std::string whyNot(const Json& app, const std::string& pod) {
    const auto& members = base::arrayAt(app, "/status/database/members");
    std::string standbys;
    for (const auto& member : members) {
        if (textAt(member, "/state") != "streaming") {
            continue;
        }
        if (textAt(member, "/name") == pod) {
            return "";
        }
        standbys += (standbys.empty() ? "" : " or ") + textAt(member, "/name");
    }
    return members.empty() ? ""
                           : "--to " + pod + " is not a standby that follows the primary: " +
                                 (standbys.empty() ? "wait until one does" : "name " + standbys);
}

// The application as if that cluster were its database.
Json seenFrom(int64_t cluster, Json app) {
    const auto* item = cluster == 0 ? nullptr : plan::clusterStatus(app["status"], cluster);
    if (item != nullptr) {
        const Json database = item->value("database", Json::object());
        app["status"]["database"] = database;
        if (const auto replicas = base::intAt(app, "/spec/database/sharding/replicas")) {
            app["spec"]["database"]["replicas"] = *replicas;
        }
    }
    return app;
}

// Empty if no switchover runs.
std::string switchoverProgress(const Json& app) {
    for (const auto& operation : base::arrayAt(app, "/status/operations")) {
        const auto step = textAt(operation, "/step");
        if (textAt(operation, "/kind") == "Switchover" && step != "Succeeded" && step != "Failed") {
            return textAt(operation, "/message");
        }
    }
    return "";
}

int awaitPrimary(const Globals& globals, const SwitchoverFlags& flags, const NamedApp& app,
                 const std::string& before) {
    const auto begin = std::chrono::steady_clock::now();
    const auto elapsed = [&] {
        return std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - begin);
    };
    const std::chrono::seconds timeout(flags.timeoutSeconds);
    auto limit = std::min(timeout, kSwitchoverBeginsWithin);  // the operator may be down
    std::string shown;
    while (elapsed() < limit) {
        auto now = app.again();
        if (!now && !now.error().transient()) {
            return complainOfApp(app.key, now.error());
        }
        auto primary =
            now ? textAt(seenFrom(flags.cluster, (*now)->json()), "/status/database/primary")
                : before;
        if (!primary.empty() && primary != before) {
            if (!flags.to.empty() && primary != flags.to) {
                return complain(primary + " took over instead of " + flags.to + ": ask again",
                                kFailed);
            }
            return say(globals, flags.name, primary, "now");
        }
        if (auto why = now ? switchoverFailure(app.json, (*now)->json()) : ""; !why.empty()) {
            return complain("the switchover failed: " + why, kFailed);
        }
        if (const auto text = now ? switchoverProgress((*now)->json()) : ""; !text.empty()) {
            limit = timeout;
            if (elapsed() >= kQuietSwitchover && std::exchange(shown, text) != text) {
                std::cerr << text << "\n";
            }
        }
        std::this_thread::sleep_for(kTryAgain);
    }
    return complain(before + " is still the primary after " + std::to_string(limit.count()) +
                        " s: see `kubectl scalableapp status " + flags.name + "`",
                    kFailed);
}

}  // namespace

std::string switchoverFailure(const Json& before, const Json& now) {
    const auto& earlier = base::arrayAt(before, "/status/operations");
    for (const auto& operation : base::arrayAt(now, "/status/operations")) {
        if (textAt(operation, "/kind") == "Switchover" && textAt(operation, "/step") == "Failed" &&
            std::none_of(earlier.begin(), earlier.end(), [&](const Json& one) {
                return textAt(one, "/startedAt") == textAt(operation, "/startedAt");
            })) {
            return textAt(operation, "/message");
        }
    }
    return "";
}

base::Result<SwitchoverRequest> switchoverRequest(const Json& app, const std::string& to) {
    auto primary = textAt(app, "/status/database/primary");
    auto name = textAt(app, "/metadata/name");
    if (base::at(app, "/spec/database") == nullptr) {
        return base::fail(name + " has no `database`");
    }
    if (textAt(app, "/spec/management") == "Observe") {
        return base::fail(name + " is paused: `kubectl scalableapp resume " + name + "` first");
    }
    if (primary.empty()) {
        return base::fail("the database of " + name + " has no primary now: wait until it has one");
    }
    if (base::intAt(app, "/spec/database/replicas") == 0) {
        return base::fail("the database of " + name + " has no standby: raise `database.replicas`");
    }
    if (auto problem = to.empty() || to == primary ? "" : whyNot(app, to); !problem.empty()) {
        return base::fail(problem);
    }
    return SwitchoverRequest{.primary = primary, .to = to.empty() ? "any" : to};
}

int switchoverCommand(const Globals& globals, const SwitchoverFlags& flags) {
    return withApp(globals, flags.name, [&](const NamedApp& app) {
        if (flags.cluster != 0 &&
            plan::clusterStatus(app.json.value("status", Json()), flags.cluster) == nullptr) {
            return complain(flags.name + " has no cluster " + std::to_string(flags.cluster) +
                                ": see `kubectl scalableapp shards " + flags.name + "`",
                            kFailed);
        }
        auto request = switchoverRequest(seenFrom(flags.cluster, app.json), flags.to);
        if (!request) {
            return complain(request.error().message, kFailed);
        }
        if (request->to == request->primary) {
            return say(globals, flags.name, request->primary, "already");
        }
        Json patch{{"metadata", {{"annotations", {{api::kSwitchoverAnnotation, request->to}}}}}};
        kube::ObjectKey pod{app.key.namespace_, request->primary};
        auto asked = app.client.patch(kPods, pod, kube::PatchType::MergePatch, patch, {});
        if (!asked) {
            return complain("Pod \"" + pod.name + "\" cannot be asked: " + asked.error().str(),
                            kFailed);
        }
        return awaitPrimary(globals, flags, app, request->primary);
    });
}

}  // namespace cli
