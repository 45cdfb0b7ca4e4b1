#include "plan/default_images.h"

#include <string_view>

#include "base/json.h"
#include "plan/common/children.h"

namespace plan {
namespace {

constexpr const Server& kHaproxy = kServers[3];

std::string* imageOf(api::ScalableApp& app, std::string_view tier) {
    auto in = [](auto& fields) { return fields ? &fields->image : nullptr; };
    if (tier == "database") {
        return in(app.database);
    }
    if (tier == "cache") {
        return in(app.cache);
    }
    if (tier == "queue") {
        return in(app.queue);
    }
    return tier == "cdn" ? in(app.cdn) : &app.loadBalancer.image;
}

// Earlier definitions stored their default in every resource, which is not the user's choice.
bool isNamed(const base::Json& object, const Server& server) {
    const auto image = base::textAt(object, std::string("/spec/") + server.tier + "/image");
    return !image.empty() && image != api::kFormerHaproxyImage && image != api::kFormerNginxImage;
}

// As container runtimes decide it: the first part of the name has a dot or a port, or is localhost.
bool hasRegistry(const std::string& image) {
    const size_t slash = image.find('/');
    return slash != std::string::npos &&
           (image.find_first_of(".:") < slash || image.starts_with("localhost/"));
}

std::string defaultOf(const Server& server, const DefaultImages& images, bool pinned) {
    const auto chosen = images.byTier.find(server.tier);
    const std::string image =
        pinned || chosen == images.byTier.end() ? server.image : chosen->second;
    return images.registry.empty() || hasRegistry(image) ? image : images.registry + "/" + image;
}

}  // namespace

void useDefaultImages(api::ScalableApp& app, const base::Json& object,
                      const DefaultImages& images) {
    for (const auto& server : kServers) {
        auto* image = imageOf(app, server.tier);
        if (image != nullptr && *image == server.image) {
            *image = defaultOf(server, images, isNamed(object, server));
        }
    }
    if (app.cache) {
        app.cache->proxyImage = defaultOf(kHaproxy, images, false);
    }
}

std::string proxyImage(const api::ScalableApp& app) {
    return app.cache ? app.cache->proxyImage : api::kHaproxyImage;
}

DefaultImages imagesSeen(const base::Json& object, const std::vector<base::Json>& children) {
    DefaultImages out;
    for (const auto& child : children) {
        const auto& containers = base::arrayAt(child, "/spec/template/spec/containers");
        // An old ReplicaSet has the image of an earlier default.
        if (containers.empty() || base::viewAt(child, "/kind") == "ReplicaSet") {
            continue;
        }
        for (const auto& server : kServers) {
            if (tierOf(child) != server.tier) {
                continue;
            }
            const auto image = base::textAt(containers.front(), "/image");
            const auto named = base::textAt(object, std::string("/spec/") + server.tier + "/image");
            const std::string end = std::string("/") + server.image;
            if (image.ends_with(end) && image != named) {
                out.registry = image.substr(0, image.size() - end.size());
            } else if (!isNamed(object, server) && image != server.image) {
                out.byTier[server.tier] = image;
            }
        }
    }
    return out;
}

}  // namespace plan
