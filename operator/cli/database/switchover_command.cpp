#include "cli/database/switchover_command.h"

#include <algorithm>
#include <chrono>
#include <format>
#include <iostream>
#include <thread>
#include <utility>

#include "api/labels.h"
#include "base/json.h"
#include "base/text.h"
#include "cli/common/lookup.h"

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

// Returns why the pod cannot take over. Empty if it is a standby that follows the primary, or if
// the status lists no members.
std::string whyNot(const api::DatabaseStatus& database, const std::string& pod) {
    std::vector<std::string> standbys;
    for (const auto& member : database.members) {
        if (member.state == "streaming") {
            standbys.push_back(member.name);
        }
    }
    if (database.members.empty() || std::ranges::contains(standbys, pod)) {
        return "";
    }
    return std::format(
        "--to {} is not a standby that follows the primary: {}", pod,
        standbys.empty() ? "wait until one does" : "name " + base::join(standbys, " or "));
}

// Returns the message of the running switchover. Empty if none runs.
std::string switchoverProgress(const api::AppStatus& status) {
    for (const auto& operation : status.operations) {
        if (operation.kind == api::OperationKind::Switchover && operation.running()) {
            return operation.message;
        }
    }
    return "";
}

int awaitPrimary(const Globals& globals, const SwitchoverFlags& flags, const NamedApp& app,
                 const api::AppStatus& atStart) {
    const auto& before = atStart.databaseOf(flags.cluster)->primary;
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
        const auto status = api::statusIn<api::AppStatus>(now ? (*now)->json() : Json());
        const auto& primary = status.databaseOf(flags.cluster)->primary;
        if (!primary.empty() && primary != before) {
            if (!flags.to.empty() && primary != flags.to) {
                return complain(primary + " took over instead of " + flags.to + ": ask again",
                                kFailed);
            }
            return say(globals, flags.name, primary, "now");
        }
        if (auto why = switchoverFailure(atStart, status); !why.empty()) {
            return complain("the switchover failed: " + why, kFailed);
        }
        if (const auto text = switchoverProgress(status); !text.empty()) {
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

std::string switchoverFailure(const api::AppStatus& before, const api::AppStatus& now) {
    for (const auto& operation : now.operations) {
        if (operation.kind == api::OperationKind::Switchover &&
            operation.isAt(api::OperationStep::Failed) &&
            !std::ranges::contains(before.operations, operation.startedAt,
                                   &api::OperationStatus::startedAt)) {
            return operation.message;
        }
    }
    return "";
}

base::Result<SwitchoverRequest> switchoverRequest(const Json& app, const api::AppStatus& status,
                                                  const std::string& to, int64_t cluster) {
    const auto& database = *status.databaseOf(cluster);
    const auto& primary = database.primary;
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
    const auto ofShards = base::intAt(app, "/spec/database/sharding/replicas");
    if ((cluster != 0 && ofShards ? ofShards : base::intAt(app, "/spec/database/replicas")) == 0) {
        return base::fail("the database of " + name + " has no standby: raise `database.replicas`");
    }
    if (auto problem = to.empty() || to == primary ? "" : whyNot(database, to); !problem.empty()) {
        return base::fail(problem);
    }
    return SwitchoverRequest{.primary = primary, .to = to.empty() ? "any" : to};
}

int switchoverCommand(const Globals& globals, const SwitchoverFlags& flags) {
    return withApp(globals, flags.name, [&](const NamedApp& app) {
        const auto status = api::statusIn<api::AppStatus>(app.json);
        if (flags.cluster != 0 && !status.sharding->hasCluster(flags.cluster)) {
            return complain(flags.name + " has no cluster " + std::to_string(flags.cluster) +
                                ": see `kubectl scalableapp shards " + flags.name + "`",
                            kFailed);
        }
        auto request = switchoverRequest(app.json, status, flags.to, flags.cluster);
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
        return awaitPrimary(globals, flags, app, status);
    });
}

}  // namespace cli
