#include "reconcile/unchanged.h"

#include <functional>
#include <string_view>
#include <utility>

#include "kube/json_scan.h"

namespace reconcile {
namespace {

// api::CauseStatus apart by their digest: a status is long.
size_t statusDigest(const std::string& app) {
    size_t digest = 0;
    kube::scanObject(app, [&](std::string_view key, std::string_view value) {
        if (key == "status") {
            digest = std::hash<std::string_view>()(value);
        }
        return true;
    });
    return digest;
}

}  // namespace

std::string fingerprintOf(const kube::Object& app, const std::vector<kube::ObjectPtr>& children,
                          const std::vector<kube::ObjectPtr>& runs) {
    std::string out = app.meta().uid + " " + std::to_string(app.meta().generation) + " " +
                      std::to_string(statusDigest(app.text()));
    for (const auto* all : {&children, &runs}) {
        for (const auto& one : *all) {
            out += " " + one->meta().resourceVersion;
        }
    }
    return out;
}

bool UnchangedCache::has(const kube::ObjectKey& app) const {
    const std::lock_guard lock(mutex_);
    return fingerprints_.contains(app);
}

bool UnchangedCache::knows(const kube::ObjectKey& app, const std::string& fingerprint) const {
    const std::lock_guard lock(mutex_);
    auto page = fingerprints_.find(app);
    return page != fingerprints_.end() && page->second == fingerprint;
}

void UnchangedCache::note(const kube::ObjectKey& app, std::string fingerprint) {
    fingerprint.shrink_to_fit();
    const std::lock_guard lock(mutex_);
    fingerprints_[app] = std::move(fingerprint);
}

void UnchangedCache::forget(const kube::ObjectKey& app) {
    const std::lock_guard lock(mutex_);
    fingerprints_.erase(app);
}

}  // namespace reconcile
