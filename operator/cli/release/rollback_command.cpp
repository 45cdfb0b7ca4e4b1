#include "cli/release/rollback_command.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>

#include "api/labels.h"
#include "api/object.h"
#include "api/release_entry.h"
#include "cli/common/last_applied.h"
#include "cli/common/lookup.h"
#include "cli/common/release_notes.h"
#include "cli/common/stored_release.h"
#include "cli/release/history_commands.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

const kube::ResourceType kReplicaSets{"apps", "v1", "replicasets", "ReplicaSet", true};

// What makes a release, as the container of a web pod and `spec.web` have it.
constexpr const char* kFields[] = {"image", "command", "args"};

std::string ownerOf(const Json& replicaSet) {
    return std::string(api::controllerOf(replicaSet).name);
}

EarlierRelease releaseOf(const Json& replicaSet) {
    EarlierRelease out;
    const auto* notes = base::at(replicaSet, "/metadata/annotations");
    auto revision =
        notes == nullptr ? "" : notes->value("deployment.kubernetes.io/revision", std::string());
    out.revision = std::strtoll(revision.c_str(), nullptr, 10);
    out.hasAvailablePods = base::intAt(replicaSet, "/status/availableReplicas").value_or(0) > 0;
    for (const auto& container : base::arrayAt(replicaSet, "/spec/template/spec/containers")) {
        if (textAt(container, "/name") != "web") {
            continue;
        }
        out.image = textAt(container, "/image");
        for (const char* field : kFields) {
            out.patch["spec"]["web"][field] = container.value(field, Json());
        }
    }
    return out;
}

// Of one Deployment, the newest first: with zones they all have the same releases.
std::vector<EarlierRelease> releasesIn(const std::vector<Json>& replicaSets) {
    std::string deployment;
    for (const auto& one : replicaSets) {
        auto owner = ownerOf(one);
        deployment = deployment.empty() ? owner : std::min(deployment, owner);
    }
    std::vector<EarlierRelease> out;
    for (const auto& one : replicaSets) {
        if (ownerOf(one) == deployment) {
            out.push_back(releaseOf(one));
        }
    }
    std::erase_if(out, [](const EarlierRelease& one) { return one.image.empty(); });
    std::sort(out.begin(), out.end(), [](const EarlierRelease& a, const EarlierRelease& b) {
        return a.revision > b.revision;
    });
    return out;
}

bool isPresent(const Json& app, const EarlierRelease& release) {
    const Json web = app.at("spec").at("web");
    return std::all_of(std::begin(kFields), std::end(kFields), [&](const char* field) {
        const Json& then = release.patch.at("spec").at("web").at(field);
        const Json now = web.value(field, Json());
        return now == then || (then.is_null() && now.empty());
    });
}

bool isRecordedAs(const EarlierRelease& release, const Json& entry,
                  const std::vector<plan::RecordedRelease>& record) {
    const auto found = std::ranges::find(record, base::intAt(entry, "/number").value_or(0),
                                         &plan::RecordedRelease::number);
    const auto same = [&](const std::string& field) {
        return base::arrayAt(found->settings, "/web." + field) ==
               base::arrayAt(release.patch, "/spec/web/" + field);
    };
    return base::viewAt(entry, "/image") == release.image &&
           (found == record.end() || (same("command") && same("args")));
}

// Operators before 0.3 list no releases. After ten failures, the list has lost the one that serves.
bool hasServed(const Json& app, const EarlierRelease& release,
               const std::vector<plan::RecordedRelease>& record) {
    const auto& entries = base::arrayAt(app, "/status/web/releases");
    bool anyReleased = false;
    for (const auto& entry : entries) {
        if (api::isGoodRelease(entry)) {
            anyReleased = true;
            if (isRecordedAs(release, entry, record)) {
                return true;
            }
        }
    }
    return entries.empty() || (!anyReleased && release.hasAvailablePods);
}

std::string listed(const std::vector<EarlierRelease>& releases) {
    std::string out;
    for (const auto& release : releases) {
        out += (out.empty() ? "" : ", ") + std::to_string(release.revision) + " (" + release.image +
               ")";
    }
    return out.empty() ? "none" : out;
}

void warnOfOtherChanges(const NamedApp& app) {
    const auto& releases = base::arrayAt(app.json, "/status/web/releases");
    if (releases.empty()) {
        return;
    }
    std::string others;
    for (const auto& change : base::arrayAt(releases.back(), "/changes")) {
        const auto name = textAt(change, "");
        if (std::ranges::none_of(
                kFields, [&](const char* field) { return name == std::string("web.") + field; })) {
            others += (others.empty() ? "" : ", ") + name;
        }
    }
    if (!others.empty()) {
        std::cerr << "warning: the last release changed " << others
                  << ", which `rollback` does not undo; this does: kubectl scalableapp release "
                     "rollback "
                  << app.key.name << " -n " << app.key.namespace_ << '\n';
    }
}

}  // namespace

base::Result<EarlierRelease> earlierRelease(const Json& app, const std::vector<Json>& replicaSets,
                                            int64_t revision,
                                            const std::vector<plan::RecordedRelease>& record) {
    auto releases = releasesIn(replicaSets);
    auto found = std::find_if(releases.begin(), releases.end(), [&](const EarlierRelease& release) {
        return revision == 0 ? !isPresent(app, release) && hasServed(app, release, record)
                             : release.revision == revision;
    });
    if (found != releases.end()) {
        return *found;
    }
    return base::fail(textAt(app, "/metadata/name") +
                      (revision == 0 ? " has no other release that served and is still known"
                                     : " has no revision " + std::to_string(revision)) +
                      "; known are: " + listed(releases));
}

int rollbackCommand(const Globals& globals, const RollbackFlags& flags) {
    return withApp(globals, flags.name, [&](const NamedApp& app) {
        warnOfOtherChanges(app);
        kube::ListOptions options;
        options.namespace_ = app.key.namespace_;
        options.labelSelector =
            std::string(api::kAppLabel) + "=" + app.key.name + "," + api::kTierLabel + "=web";
        auto found = app.client.list(kReplicaSets, options, {});
        if (!found) {
            return complain(found.error().str(), kFailed);
        }
        std::vector<Json> replicaSets;
        for (const auto& one : found->items) {
            replicaSets.push_back(one->json());
        }
        const auto store = readReleaseStore(app.client, app.key);
        const auto record = readReleaseRecord(app, store ? (*store)->json() : Json::object());
        auto earlier = earlierRelease(app.json, replicaSets, flags.revision, record.valueOr({}));
        if (!earlier) {
            return complain(earlier.error().message, kFailed);
        }
        auto edited = app.json;
        edited.merge_patch(earlier->patch);
        for (const auto& note : notesOnRollback(app.json, edited)) {
            std::cerr << "note: " << note << '\n';
        }
        for (const auto& step : patchOfLastApplied(
                 withLastApplied(app.client, reconcile::scalableApps(), app.key, app.json),
                 edited)) {
            earlier->patch[Json::json_pointer(kLastAppliedPointer)] = step.at("value");
        }
        auto patched = app.merge(earlier->patch);
        if (!patched) {
            return complainOfApp(app.key, patched.error());
        }
        std::cout << (globals.output == "text"
                          ? app.key.name + " goes back to " + earlier->image + " (revision " +
                                std::to_string(earlier->revision) +
                                "); put it into the manifest too, or the next apply undoes it\n"
                          : render((*patched)->json(), globals.output));
        return followEdit(globals, app, (*patched)->json(), flags.timeoutSeconds);
    });
}

}  // namespace cli
