#include "cli/servers/rotate_command.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <iostream>
#include <map>
#include <set>

#include "api/labels.h"
#include "cli/common/interrupt.h"
#include "cli/common/pod_state.h"
#include "cli/common/tier_lists.h"
#include "cli/release/restart_command.h"
#include "cli/servers/login_followers.h"
#include "cli/servers/rotation.h"
#include "plan/common/canary.h"
#include "plan/common/job_runs.h"
#include "reconcile/passwords.h"

namespace cli {
namespace {

using base::Json;
using Pods = std::map<std::string, std::string>;  // names by UID

// Each step returns why it has not finished, or nothing.
class Rotation {
  public:
    Rotation(const Target& target, std::vector<FollowedSecret> secrets,
             std::chrono::seconds timeout)
        : target_(target),
          secrets_(std::move(secrets)),
          deadline_(std::chrono::steady_clock::now() + timeout) {}

    // Everything that can be refused, before the first Secret changes.
    std::string check() const {
        for (const auto& secret : secrets_) {
            auto object = read(secret);
            if (!object) {
                return object.error().message;
            }
            if (auto patch = rotationPatch(*object, kAdding, "-"); !patch) {
                return patch.error().message;
            }
            if (auto why = whyCannotFollow(target_, secret); !why.empty()) {
                return why;
            }
        }
        return "";
    }

    std::string run() const {
        std::cerr << "adding the new logins\n";
        auto why = advance("", kAdding);
        if (why.empty()) {
            std::cerr << "switching the Secrets to them\n";
            why = advance(kAdding, kSwitched);
        }
        if (why.empty()) {
            std::cerr << "replacing the pods that have the old ones\n";
            why = replaceClients();
        }
        if (why.empty()) {
            std::cerr << "removing the old logins\n";
            why = advance(kSwitched, "");
        }
        return why;
    }

  private:
    base::Result<Json> read(const FollowedSecret& secret) const {
        auto found = target_.client.get(secretType(), {target_.app.namespace_, secret.name}, {});
        if (!found) {
            return base::fail("Secret " + secret.name + ": " + found.error().str());
        }
        return (*found)->json();
    }

    std::string write(const FollowedSecret& secret, const Json& object,
                      const std::string& step) const {
        auto password = reconcile::randomText();
        if (!password) {
            return password.error().str();
        }
        auto patch = rotationPatch(object, step, *password);
        if (!patch) {
            return patch.error().message;
        }
        auto done = target_.client.patch(secretType(), {target_.app.namespace_, secret.name},
                                         kube::PatchType::MergePatch, *patch, {});
        return done ? "" : "Secret " + secret.name + ": " + done.error().str();
    }

    // `waitsFor` names what is missing, or nothing.
    std::string await(const std::function<base::Result<std::string>()>& waitsFor) const {
        for (;;) {
            const auto missing = waitsFor();
            if (missing && missing->empty()) {
                return "";
            }
            if (std::chrono::steady_clock::now() >= deadline_ ||
                !sleepUnlessInterrupted(std::chrono::seconds(1))) {
                return missing ? "still waiting for " + *missing : missing.error().message;
            }
        }
    }

    // A Secret that an earlier run has taken further stays at its step.
    std::string advance(const std::string& from, const std::string& to) const {
        std::map<std::string, std::string> steps;
        for (const auto& secret : secrets_) {
            auto object = read(secret);
            if (!object) {
                return object.error().message;
            }
            auto& step = steps[secret.name] = rotationStep(*object);
            if (step == from) {
                if (auto why = write(secret, *object, to); !why.empty()) {
                    return why;
                }
                step = to;
            }
            refreshMounts(target_, secret);
        }
        for (const auto& secret : secrets_) {
            auto why = await([&] { return podBehind(target_, secret, steps[secret.name]); });
            if (!why.empty()) {
                return why;
            }
        }
        return "";
    }

    bool isClient(const Json& pod) const {
        if (!plan::isActivePod(pod) ||
            podsOfTier(labelOf(pod, api::kTierLabel)).role == plan::PodRole::Server) {
            return false;
        }
        const auto spec = base::dumpJson(pod.at("spec"));
        return std::ranges::any_of(secrets_, [&](const FollowedSecret& secret) {
            return spec.find("ame\":\"" + secret.name + "\"") != std::string::npos;
        });
    }

    // Of the whole namespace, because the user's own workloads may refer to the Secrets too.
    base::Result<Pods> clients() const {
        kube::ListOptions options;
        options.namespace_ = target_.app.namespace_;
        auto list = target_.client.list(podType(), options, {});
        if (!list) {
            return base::fail(list.error().str());
        }
        Pods out;
        for (const auto& pod : list->items) {
            if (isClient(pod->json())) {
                out[pod->meta().uid] = pod->meta().key.name;
            }
        }
        return out;
    }

    std::string replaceClients() const {
        const auto before = clients();
        if (!before) {
            return before.error().message;
        }
        auto restarted =
            restartWorkloads(target_.client, {target_.app.namespace_, target_.app.name}, "");
        if (!restarted) {
            return restarted.error().message;
        }
        return await([&]() -> base::Result<std::string> {
            auto now = clients();
            if (!now) {
                return base::fail(now.error().message);
            }
            for (const auto& [uid, name] : *now) {
                if (before->contains(uid)) {
                    return "the pod " + name + " to end, which may use the old logins";
                }
            }
            return std::string();
        });
    }

    const Target& target_;
    std::vector<FollowedSecret> secrets_;
    std::chrono::steady_clock::time_point deadline_;
};

// The Secret of a removed pooler stays, and the next pooler would accept its password.
void addSecretOfFormerPooler(const Target& target, std::vector<FollowedSecret>& secrets) {
    auto app = target.app;
    if (!app.database || app.database->pooler) {
        return;
    }
    app.database->pooler.emplace();
    auto former = followedSecrets(app, "database").back();
    const auto found = target.client.get(secretType(), {app.namespace_, former.name}, {});
    if (found && labelOf((*found)->json(), api::kAppLabel) == app.name) {
        former.hasServers = false;
        secrets.push_back(std::move(former));
    }
}

}  // namespace

int rotateCommand(const Globals& globals, const RotateFlags& flags) {
    return withTarget(globals, flags.name, [&](const Target& target) {
        if (const auto step = base::textAt(target.app.remembered.canary, "/step");
            !step.empty() && step != plan::canary_step::kIdle &&
            !plan::canary_step::isAccepted(step)) {
            return complain(flags.name + " has a release in the canary step " + step +
                                ", and the pods of the previous one would miss the new passwords: "
                                "wait for the promotion, or go back with `kubectl scalableapp "
                                "release rollback " +
                                flags.name + "`",
                            kFailed);
        }
        auto secrets = followedSecrets(target.app, flags.tier);
        if (flags.tier.empty() || flags.tier == "database") {
            addSecretOfFormerPooler(target, secrets);
        }
        if (secrets.empty()) {
            return complain(flags.name + " has no " +
                                (flags.tier.empty() ? "database, cache or queue" : flags.tier) +
                                " that the operator runs",
                            kFailed);
        }
        if (api::peerOf(target.app.geo) != nullptr &&
            (flags.tier.empty() || flags.tier == "database")) {
            return complain(
                "the database's passwords are shared with the other region, whose logins would "
                "fail: use --tier cache or --tier queue",
                kFailed);
        }
        const Rotation rotation(target, secrets, std::chrono::seconds(flags.timeoutSeconds));
        if (auto why = rotation.check(); !why.empty()) {
            return failWith({.message = why});
        }
        if (auto why = rotation.run(); !why.empty()) {
            return complain(why + "; every client's login still works, and the same command " +
                                "finishes the rotation",
                            interrupted() ? exitCodeOfInterrupt() : kFailed);
        }
        auto names = Json::array();
        std::string list;
        for (const auto& secret : secrets) {
            names.push_back(secret.name);
            list += (list.empty() ? "" : ", ") + secret.name;
        }
        std::cout << (globals.output == "text"
                          ? "new passwords are in force, and the old ones are refused: " + list +
                                "\n"
                          : render({{"name", flags.name}, {"secrets", names}}, globals.output));
        return kOk;
    });
}

}  // namespace cli
