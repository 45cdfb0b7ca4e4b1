#include "reconcile/config_watch.h"

#include <algorithm>
#include <utility>

#include "kube/client.h"
#include "plan/pod/config.h"

namespace reconcile {
namespace {

const kube::ResourceType kConfigMaps{"", "v1", "configmaps", kube::kMetadataOnly, true};
const kube::ResourceType kSecretsMetadata{"", "v1", "secrets", kube::kMetadataOnly, true};

constexpr const char* kSecret = "Secret";

}  // namespace

std::map<std::string, std::string> ConfigWatch::versionsFor(const api::ScalableApp& app) {
    std::map<std::string, std::string> out;
    auto uses = plan::configOf(app);
    const std::lock_guard lock(mutex_);
    if (uses.empty()) {
        uses_.erase({app.namespace_, app.name});
        return out;
    }
    for (const auto& object : uses) {
        size_t slash = object.find('/');
        auto kind = object.substr(0, slash);
        if (kind == kSecret && !secrets_) {
            continue;
        }
        for (const auto* store : storesOf(kind)) {
            auto found =
                store->synced() ? store->get({app.namespace_, object.substr(slash + 1)}) : nullptr;
            if (found != nullptr) {
                out[object] = found->meta().resourceVersion;
            }
        }
    }
    uses_[{app.namespace_, app.name}] = uses;
    return out;
}

std::set<std::string> ConfigWatch::missing(const kube::ObjectKey& app,
                                           std::set<std::string> needed) {
    std::set<std::string> out;
    const std::lock_guard lock(mutex_);
    if (needed.empty()) {
        needs_.erase(app);
        return out;
    }
    const auto& stores = storesOf("ConfigMap");
    for (const auto& object : needed) {
        const kube::ObjectKey key{app.namespace_, object.substr(object.find('/') + 1)};
        if (std::ranges::all_of(stores, [&](const runtime::Store* store) {
                return store->synced() && store->get(key) == nullptr;
            })) {
            out.insert(object);
        }
    }
    needs_[app] = std::move(needed);
    return out;
}

std::vector<kube::ObjectKey> ConfigWatch::appsThatNeedConfig() {
    const std::lock_guard lock(mutex_);
    std::vector<kube::ObjectKey> out;
    out.reserve(needs_.size());
    for (const auto& entry : needs_) {
        out.push_back(entry.first);
    }
    return out;
}

const std::vector<const runtime::Store*>& ConfigWatch::storesOf(const std::string& kind) {
    auto found = stores_.find(kind);
    if (found == stores_.end()) {
        auto users = [this, kind](const kube::Meta& changed) { return usersOf(kind, changed.key); };
        found =
            stores_.emplace(kind, start_(kind == kSecret ? kSecretsMetadata : kConfigMaps, users))
                .first;
    }
    return found->second;
}

std::vector<kube::ObjectKey> ConfigWatch::usersOf(const std::string& kind,
                                                  const kube::ObjectKey& object) {
    std::vector<kube::ObjectKey> out;
    const std::lock_guard lock(mutex_);
    for (const auto* byApp : {&uses_, &needs_}) {
        for (auto at = byApp->lower_bound({object.namespace_, ""});
             at != byApp->end() && at->first.namespace_ == object.namespace_; ++at) {
            if (at->second.contains(kind + "/" + object.name) &&
                std::ranges::count(out, at->first) == 0) {
                out.push_back(at->first);
            }
        }
    }
    return out;
}

}  // namespace reconcile
