#include "reconcile/missing_secrets.h"

#include <algorithm>
#include <exception>
#include <set>
#include <string>
#include <utility>

#include "api/scalable_app.h"
#include "base/log.h"
#include "plan/common/children.h"
#include "plan/common/merge.h"
#include "plan/plan.h"
#include "plan/status.h"
#include "reconcile/resources.h"

namespace reconcile {
namespace {

constexpr const char* kGeneratedSecretMissing = "GeneratedSecretMissing";
// Secrets are checked rarely, because each check is a dry-run create, which goes through the
// cluster's webhooks and audit log.
constexpr std::chrono::minutes kSecretCheckEvery{60};
constexpr std::chrono::minutes kSecretRecheckEvery{1};
// If one app's check takes this long, the other apps in its namespace wait for the next round.
constexpr std::chrono::seconds kSlowSecretCheck{5};

void addSecretsNamedIn(const base::Json& value, std::set<std::string>& out) {
    if (!value.is_structured()) {
        return;
    }
    for (const char* name :
         {"/secretName", "/secret/name", "/secretRef/name", "/secretKeyRef/name"}) {
        if (auto secret = base::stringAt(value, name)) {
            out.insert(std::move(*secret));
        }
    }
    for (const auto& part : value) {
        addSecretsNamedIn(part, out);
    }
}

api::WarningStatus warningOfMissing(const base::Json& secret) {
    return {.tier = plan::tierOf(secret),
            .reason = kGeneratedSecretMissing,
            .message = "the Secret " + base::textAt(secret, "/metadata/name") +
                       " has been deleted: restore it from a backup. Otherwise it is generated "
                       "again when a pod that needs it starts, and running pods lack its new "
                       "password if it was rotated, or its new key if it is a CA"};
}

}  // namespace

void MissingSecrets::report(const kube::ObjectKey& key, const api::AppStatus& previous,
                            api::AppStatus& status) {
    const std::lock_guard lock(mutex_);
    auto [known, isNew] = apps_.try_emplace(key);
    if (isNew) {
        known->second.checkedAt = clock_.steady();
        for (const auto& warning : previous.warnings) {
            if (warning.reason == kGeneratedSecretMissing) {
                known->second.warnings.push_back(warning);
            }
        }
    }
    plan::append(known->second.warnings, status.warnings);
    plan::limitWarnings(status.warnings);
}

void MissingSecrets::forget(const kube::ObjectKey& key) {
    const std::lock_guard lock(mutex_);
    apps_.erase(key);
}

std::optional<std::vector<api::WarningStatus>> MissingSecrets::check(
    const kube::ObjectKey& key, const std::stop_token& stop) const {
    const auto object = observer_.app(key);
    if (object == nullptr) {
        return std::nullopt;
    }
    const auto app = api::parseScalableApp(object->json(), api::UnknownFields::Ignore);
    if (!app) {
        return std::nullopt;
    }
    // Only the Secrets that existing pods refer to are checked. The spec may be ahead of the pods,
    // and a Secret that no pod uses yet may never have been created.
    std::set<std::string> used;
    for (const auto& child : treesOf(observer_.family(object->meta()))) {
        if (base::viewAt(child, "/kind") == "Pod") {
            addSecretsNamedIn(child, used);
        }
    }
    std::vector<api::WarningStatus> out;
    if (used.empty()) {
        return out;
    }
    const auto fresh =
        plan::planApp(*app, {.children = {}, .now = clock_.wall(), .assumeServing = true});
    for (const auto& secret : fresh.secrets) {
        const auto name = base::textAt(secret.object, "/metadata/name");
        if (used.erase(name) == 0) {
            continue;
        }
        base::Json empty = secret.object;
        empty.erase("stringData");
        if (const auto tried = client_.tryCreate(kSecrets, empty, stop)) {
            out.push_back(warningOfMissing(secret.object));
        } else if (!tried.error().is(kube::ErrorKind::AlreadyExists)) {
            base::logInfo("cannot tell whether a Secret exists",
                          {{"key", key.str()}, {"secret", name}, {"error", tried.error().str()}});
            return std::nullopt;
        }
    }
    return out;
}

std::vector<kube::ObjectKey> MissingSecrets::checkDue(const std::stop_token& stop) {
    std::vector<kube::ObjectKey> due;
    {
        const std::lock_guard lock(mutex_);
        const auto now = clock_.steady();
        for (const auto& [key, known] : apps_) {
            if (now - known.checkedAt >=
                (known.warnings.empty() ? kSecretCheckEvery : kSecretRecheckEvery)) {
                due.push_back(key);
            }
        }
    }
    std::vector<kube::ObjectKey> changed;
    std::string slowNamespace;
    for (const auto& key : due) {
        if (key.namespace_ == slowNamespace) {
            continue;
        }
        const auto begun = clock_.steady();
        std::optional<std::vector<api::WarningStatus>> warnings;
        try {
            warnings = stop.stop_requested() ? std::nullopt : check(key, stop);
        } catch (const std::exception& error) {  // one application's error must not end the process
            base::logError("cannot check the Secrets",
                           {{"key", key.str()}, {"error", error.what()}});
        }
        if (clock_.steady() - begun >= kSlowSecretCheck) {
            slowNamespace = key.namespace_;
        }
        const std::lock_guard lock(mutex_);
        const auto known = apps_.find(key);
        if (known == apps_.end()) {
            continue;
        }
        known->second.checkedAt = begun;
        if (warnings && known->second.warnings != *warnings) {
            known->second.warnings = std::move(*warnings);
            changed.push_back(key);
        }
    }
    return changed;
}

}  // namespace reconcile
