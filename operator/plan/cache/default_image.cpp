#include "plan/cache/default_image.h"

#include <algorithm>

#include "plan/cache/sets.h"
#include "plan/common/image_tag.h"
#include "plan/stateful/data_image.h"

namespace plan {
namespace {

// Returns what the user must do if `image` cannot load data written by `dataImage`, or "". This
// matters even without volumes, because a new Redis pod loads a snapshot from the primary.
std::string stepToRedis(const std::string& dataImage, const std::string& image) {
    const auto data = imageTagOf(dataImage);
    auto wanted = imageTagOf(image);
    if ((data.program == "valkey") != (wanted.program == "valkey")) {
        return "Redis and Valkey cannot load each other's snapshots, so set `cache.image` to an "
               "image of " +
               data.program;
    }
    // Only the numbers that both tags have are compared, because the tag 8 means the newest 8.x.
    const auto numbers = std::min<size_t>({2, data.version.size(), wanted.version.size()});
    auto written = data.version;
    written.resize(numbers);
    wanted.version.resize(numbers);
    if (wanted.version < written) {
        return "an older series cannot load the snapshots of a newer one, so set `cache.image` to "
               "the present series or a later one";
    }
    return "";
}

}  // namespace

std::optional<KeptImage> keptRedisImage(const api::ScalableApp& app, const Observed& observed) {
    return app.cache ? imageToKeep(observed, kCacheTier, app.cache->image, stepToRedis)
                     : std::nullopt;
}

}  // namespace plan
