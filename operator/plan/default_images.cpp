#include "plan/default_images.h"

#include <algorithm>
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

std::string fullNameOf(const Server& server) {
    return std::string(api::kDefaultImageDomain) + api::kDefaultImageFolder + server.image;
}

bool hasContainerWith(const base::Json& child, std::string_view image) {
    const auto& containers = base::arrayAt(child, "/spec/template/spec/containers");
    return base::viewAt(child, "/kind") != "ReplicaSet" &&
           std::any_of(containers.begin(), containers.end(),
                       [&](const base::Json& one) { return base::viewAt(one, "/image") == image; });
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

void useFullImageNames(api::ScalableApp& app, const base::Json& object,
                       const std::vector<base::Json>& children) {
    const auto qualify = [&](std::string& image, const Server& server, std::string_view tier) {
        if (image == server.image && std::ranges::none_of(children, [&](const base::Json& child) {
                return tierOf(child) == tier && hasContainerWith(child, image);
            })) {
            image = fullNameOf(server);
        }
    };
    for (const auto& server : kServers) {
        if (auto* image = imageOf(app, server.tier); image != nullptr && !isNamed(object, server)) {
            qualify(*image, server, server.tier);
        }
    }
    if (app.cache) {
        qualify(app.cache->proxyImage, kHaproxy, "cache");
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
            if (image == fullNameOf(server)) {
                continue;
            }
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
