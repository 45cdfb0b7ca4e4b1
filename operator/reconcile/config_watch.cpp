#include "reconcile/config_watch.h"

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
    for (auto at = uses_.lower_bound({object.namespace_, ""});
         at != uses_.end() && at->first.namespace_ == object.namespace_; ++at) {
        if (at->second.contains(kind + "/" + object.name)) {
            out.push_back(at->first);
        }
    }
    return out;
}

}  // namespace reconcile
