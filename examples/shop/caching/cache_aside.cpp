#include "shop/caching/cache_aside.h"

namespace shop {

std::optional<Cached> cacheAside(Redis* cache, const std::string& key, std::chrono::seconds ttl,
                                 const Load& load) {
    const auto replies = cache == nullptr ? std::nullopt : cache->run({{"GET", key}, {"TTL", key}});
    if (replies) {
        if (const auto& found = replies->front().text) {
            return Cached{.value = *found, .hit = true, .secondsLeft = replies->back().number};
        }
    }
    auto value = load();
    if (!value) {
        return std::nullopt;
    }
    if (cache != nullptr) {
        // NX prevents overwriting a newer value that a writer stored after the source was read.
        cache->run({{"SET", key, *value, "NX", "EX", std::to_string(ttl.count())}});
    }
    return Cached{.value = std::move(*value)};
}

}  // namespace shop
