#include "plan/pod/config.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <sstream>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/patches.h"
#include "plan/common/requeue.h"
#include "plan/diff.h"

namespace plan {
namespace {

using base::Json;
using Versions = std::map<std::string, std::string>;

// On a Deployment: when a changed ConfigMap or Secret was first seen.
constexpr const char* kConfigChangedAnnotation = "scalableapp.dev/config-changed-at";
// One `kubectl apply` or `helm upgrade` writes a ConfigMap before the release that it is meant for.
constexpr std::chrono::seconds kWaitForRelease{5};

void add(const char* kind, const std::string& name, std::set<std::string>& out) {
    if (!name.empty()) {
        out.insert(std::string(kind) + "/" + name);
    }
}

void addEnvironment(const std::vector<api::EnvVar>& env, const std::vector<api::EnvSource>& sources,
                    std::set<std::string>& out) {
    for (const auto& variable : env) {
        add("Secret", variable.secretKeyRef ? variable.secretKeyRef->name : "", out);
        add("ConfigMap", variable.configMapKeyRef ? variable.configMapKeyRef->name : "", out);
    }
    for (const auto& source : sources) {
        add("Secret", source.secret, out);
        add("ConfigMap", source.configMap, out);
    }
}

// What every process gets. The provider of an external database may change its password.
void addShared(const api::ScalableApp& app, std::set<std::string>& out) {
    addEnvironment(app.env, app.envFrom, out);
    if (const auto& external = app.externalDatabase) {
        add("Secret", external->secretName, out);
        add("Secret", external->readOnlySecretName, out);
    }
}

std::string textOf(const Versions& versions) {
    std::string out;
    for (const auto& [object, version] : versions) {
        out += (out.empty() ? "" : " ") + object + "=" + version;
    }
    return out;
}

Versions versionsIn(const std::string& text) {
    Versions out;
    std::istringstream words(text);
    std::string word;
    while (words >> word) {
        size_t end = word.find('=');
        out[word.substr(0, end)] = end == std::string::npos ? "" : word.substr(end + 1);
    }
    return out;
}

// What is told of one side only has not changed: it was added, or is not known any more.
bool hasChanged(const Versions& before, const Versions& now) {
    return std::any_of(now.begin(), now.end(), [&](const auto& one) {
        auto then = before.find(one.first);
        return then != before.end() && then->second != one.second;
    });
}

// Both at once, so that no change is followed twice.
Patch rolloutOf(const Json& deployment, const std::string& versions) {
    const Json note{{"op", "add"},
                    {"path", "/metadata/annotations/scalableapp.dev~1config"},
                    {"value", versions}};
    return patchOf(deployment,
                   {note, podAnnotationOperation(deployment, kConfigAnnotation, versions)});
}

// Only the hash shows an edit that removes something.
bool isEditedToo(const Json& deployment, const TierIntents& planned) {
    return std::ranges::any_of(planned.objects, [&](const Json& object) {
        return base::viewAt(object, "/kind") == "Deployment" &&
               base::viewAt(object, "/metadata/name") ==
                   base::viewAt(deployment, "/metadata/name") &&
               intentHash(object) != annotationOf(deployment, kHashAnnotation);
    });
}

// Starts the wait if it has not begun. The note names the pods' versions, so a rollout outdates it.
bool hasWaitedForRelease(const Json& deployment, base::WallTime now, TierIntents& out) {
    const auto prefix = intentHash(annotationOf(deployment, kConfigAnnotation)) + " ";
    const auto noted = annotationOf(deployment, kConfigChangedAnnotation);
    base::WallTime since;
    if (!noted.starts_with(prefix) || !base::parseTime(noted.substr(prefix.size()), since)) {
        since = now;
        out.annotations.push_back(
            annotationPatch(deployment, kConfigChangedAnnotation, prefix + base::formatTime(now)));
    }
    if (now >= since + kWaitForRelease) {
        return true;
    }
    sooner(out.requeueAfter, untilAfter(since + kWaitForRelease, now));
    return false;
}

}  // namespace

std::set<std::string> configOf(const std::vector<api::EnvVar>& env, const api::PodParts& parts) {
    std::set<std::string> out;
    addEnvironment(env, parts.envFrom, out);
    for (const auto& volume : parts.volumes) {
        add("Secret", volume.secret, out);
        add("ConfigMap", volume.configMap, out);
    }
    for (const auto* containers : {&parts.initContainers, &parts.sidecars}) {
        for (const auto& container : *containers) {
            addEnvironment(container.env, container.envFrom, out);
        }
    }
    return out;
}

std::set<std::string> configOf(const api::ScalableApp& app) {
    if (!app.web.restartOnConfigChange) {
        return {};
    }
    auto out = configOf(app.web.env, app.web.parts);
    addShared(app, out);
    for (const auto& worker : app.workers) {
        out.merge(configOf(worker.env, worker.parts));
    }
    return out;
}

void followConfig(const api::ScalableApp& app, const std::set<std::string>& uses,
                  const Json* deployment, const Observed& observed, TierIntents& out) {
    if (deployment == nullptr || !app.web.restartOnConfigChange) {
        return;
    }
    auto all = uses;
    addShared(app, all);
    Versions now;
    for (const auto& object : all) {
        auto known = observed.environment.configVersions.find(object);
        if (known != observed.environment.configVersions.end()) {
            now.insert(*known);
        }
    }
    auto text = textOf(now);
    auto before = annotationOf(*deployment, kConfigAnnotation);
    if (now.empty() || text == before) {
        return;
    }
    if (!hasChanged(versionsIn(before), now)) {
        out.annotations.push_back(annotationPatch(*deployment, kConfigAnnotation, text));
    } else if (!observed.refusedPatches.contains(tierOf(*deployment)) &&
               (isEditedToo(*deployment, out) ||
                hasWaitedForRelease(*deployment, observed.now, out))) {
        out.patches.push_back(rolloutOf(*deployment, text));
    }
}

}  // namespace plan
