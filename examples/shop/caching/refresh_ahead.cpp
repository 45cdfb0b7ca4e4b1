#include "shop/caching/refresh_ahead.h"

#include <algorithm>

namespace shop {

std::optional<Cached> RefreshAhead::get() {
    auto found = cacheAside(cache_, key_, ttl_, load_);
    if (!found || !found->hit || found->secondsLeft * 2 > ttl_.count()) {
        return found;
    }
    // The lock lets only one pod refresh the value. If that pod fails, another tries after the lock
    // expires.
    const auto lockSeconds = std::to_string(std::max<int64_t>(ttl_.count() / 8, 1));
    const auto locked = cache_->run({{"SET", key_ + ":refresh", "1", "NX", "EX", lockSeconds}});
    if (locked && locked->front().text) {
        const std::lock_guard lock(mutex_);
        refresh_ = std::jthread([this] {
            if (const auto value = load_()) {
                cache_->run({{"SET", key_, *value, "EX", std::to_string(ttl_.count())}});
            }
        });
    }
    return found;
}

}  // namespace shop
