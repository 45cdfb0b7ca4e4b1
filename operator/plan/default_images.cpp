#include "plan/default_images.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/json.h"
#include "plan/common/children.h"
#include "plan/common/image_tag.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

constexpr const Server& kPostgres = kServers[0];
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

bool isNamed(const base::Json& object, const Server& server) {
    const auto* spec = base::at(object, "/spec");
    return spec != nullptr && namesImage(*spec, server.tier);
}

// As container runtimes decide it: the first part of the name has a dot or a port, or is localhost.
bool hasRegistry(const std::string& image) {
    const size_t slash = image.find('/');
    return slash != std::string::npos &&
           (image.find_first_of(".:") < slash || image.starts_with("localhost/"));
}

std::string inMirror(const std::string& image, const std::string& registry) {
    return registry.empty() || hasRegistry(image) ? image : registry + "/" + image;
}

std::string defaultOf(const Server& server, const DefaultImages& images) {
    const auto chosen = images.byTier.find(server.tier);
    return inMirror(chosen == images.byTier.end() ? server.image : chosen->second, images.registry);
}

std::string fullNameOf(const std::string& image) {
    return std::string(api::kDefaultImageDomain) + api::kDefaultImageFolder + image;
}

// Returns the built-in image that `image` names in any registry, or an empty string.
std::string builtInImageIn(const std::string& image, const Server& server) {
    const auto name = image.substr(image.rfind('/') + 1);
    const bool isEarlier =
        &server == &kPostgres && std::ranges::contains(api::kEarlierPostgresImages, name);
    return isEarlier || name == server.image ? name : "";
}

// The name that Docker and containerd pull.
std::string pulledName(std::string image) {
    constexpr std::string_view kLegacyPrefix = "index.";
    if (image.starts_with(std::string(kLegacyPrefix) + api::kDefaultImageDomain)) {
        image.erase(0, kLegacyPrefix.size());
    }
    if (image.starts_with(api::kDefaultImageDomain)) {
        image.erase(0, std::string_view(api::kDefaultImageDomain).size());
    } else if (hasRegistry(image)) {
        return image;
    }
    const bool isOfficial = image.find('/') == std::string::npos;
    return api::kDefaultImageDomain + (isOfficial ? api::kDefaultImageFolder + image : image);
}

// Returns the defaults for data of earlier major versions. There are none if the installation has
// chosen another repository, a variant or a digest: the official image may lack its extensions, have
// another operating system, or not be permitted.
std::vector<std::string> earlierPostgresImages(const DefaultImages& images) {
    const auto chosen = images.byTier.find(kPostgres.tier);
    const std::string newest = chosen == images.byTier.end() ? kPostgres.image : chosen->second;
    const auto name = newest.substr(newest.rfind('/') + 1);
    const auto folder = newest.substr(0, newest.size() - name.size());
    const auto tag = imageTagOf(name).text;
    const bool isOfficial =
        pulledName(newest) == fullNameOf(name) || folder == images.registry + "/";
    std::vector<std::string> out;
    if (isOfficial && name == "postgres:" + tag && !tag.empty() &&
        tag.find_first_not_of("0123456789.") == std::string::npos) {
        for (const char* image : api::kEarlierPostgresImages) {
            out.push_back(inMirror(folder + image, images.registry));
        }
    }
    return out;
}

// CRI-O has refused a short name, for which the full one is the remedy.
bool isRefusedByRuntime(const std::vector<base::Json>& children, const std::string& image) {
    const auto isRefused = [&](const base::Json& status) {
        return base::viewAt(status, "/image") == image &&
               base::viewAt(status, "/state/waiting/reason") == "ImageInspectError";
    };
    return !hasRegistry(image) && std::ranges::any_of(children, [&](const base::Json& child) {
        return std::ranges::any_of(base::arrayAt(child, "/status/containerStatuses"), isRefused) ||
               std::ranges::any_of(base::arrayAt(child, "/status/initContainerStatuses"),
                                   isRefused);
    });
}

// Whether `running` is the mirror's copy of an image that names no registry.
bool isInMirror(const std::string& running, const std::string& image, const std::string& registry) {
    const auto prefix = registry + "/";
    return !registry.empty() && !hasRegistry(image) && running.starts_with(prefix) &&
           pulledName(running.substr(prefix.size())) == pulledName(image);
}

// Empty: no workload of the tier has that image.
std::string runningSpelling(const std::string& image, std::string_view tier,
                            const std::vector<base::Json>& children, const std::string& registry) {
    std::string out;
    for (const auto& child : children) {
        if (tierOf(child) != tier || base::viewAt(child, "/kind") == "ReplicaSet") {
            continue;
        }
        for (const auto& container : base::arrayAt(child, "/spec/template/spec/containers")) {
            auto running = base::textAt(container, "/image");
            if (running == image) {
                return running;
            }
            if (isInMirror(running, image, registry) || (pulledName(running) == pulledName(image) &&
                                                         !isRefusedByRuntime(children, running))) {
                out = std::move(running);
            }
        }
    }
    return out;
}

}  // namespace

void useDefaultImages(api::ScalableApp& app, const base::Json& object,
                      const DefaultImages& images) {
    for (const auto& server : kServers) {
        auto* image = imageOf(app, server.tier);
        if (image != nullptr && *image == builtInImageIn(*image, server)) {
            *image = isNamed(object, server) ? inMirror(*image, images.registry)
                                             : defaultOf(server, images);
        }
    }
    if (app.database) {
        app.database->earlierImages = earlierPostgresImages(images);
    }
    if (app.cache) {
        app.cache->proxyImage = defaultOf(kHaproxy, images);
    }
}

void useFullImageNames(api::ScalableApp& app, const base::Json& object,
                       const std::vector<base::Json>& children, const std::string& registry) {
    const auto spell = [&](std::string& image, const Server& server, const char* tier, bool named) {
        auto running = runningSpelling(image, tier, children, registry);
        // useDefaultImages() has put the mirror before a pin of the built-in image.
        if (running.empty() && named && image == registry + "/" + builtInImageIn(image, server)) {
            running = runningSpelling(base::textAt(object, std::string("/spec/") + tier + "/image"),
                                      tier, children, registry);
        }
        if (!running.empty()) {
            image = std::move(running);
        } else if (!named && image == builtInImageIn(image, server)) {
            image = fullNameOf(image);
        }
    };
    for (const auto& server : kServers) {
        if (auto* image = imageOf(app, server.tier)) {
            spell(*image, server, server.tier, isNamed(object, server));
        }
    }
    if (app.database) {
        for (auto& image : app.database->earlierImages) {
            spell(image, kPostgres, kPostgres.tier, false);
        }
    }
    if (app.cache) {
        spell(app.cache->proxyImage, kHaproxy, "cache", false);
    }
}

KeptImages keepImagesOfData(const api::ScalableApp& app, const Observed& observed) {
    KeptImages out;
    for (const auto& tier : tiers()) {
        if (tier.keptImage == nullptr || !tier.wanted(app) || !hasDefaultImage(app, tier.name)) {
            continue;
        }
        const auto kept = tier.keptImage(app, observed);
        if (!kept) {
            continue;
        }
        auto& fitted = out.app ? *out.app : out.app.emplace(app);
        auto& image = *imageOf(fitted, tier.name);
        const bool isEarlierDefault = kept->step.empty();
        if (!isEarlierDefault) {
            out.warnings[tier.name] = {
                .reason = "DefaultImageNotApplied",
                .message = "the default image " + image +
                           " does not fit the stored data, and the pods keep " + kept->image +
                           " without further fixes: " + kept->step};
        }
        image = kept->image;
        if (fitted.database && &image == &fitted.database->image) {
            fitted.database->keepsImage = !isEarlierDefault;
            fitted.database->hasEarlierImage = isEarlierDefault;
        }
    }
    return out;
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
            const auto builtIn = builtInImageIn(image, server);
            if (image == builtIn || image == fullNameOf(builtIn)) {
                continue;
            }
            if (!builtIn.empty() && image != named) {
                out.registry = image.substr(0, image.rfind('/'));
            } else if (!isNamed(object, server)) {
                out.byTier[server.tier] = image;
            }
        }
    }
    return out;
}

}  // namespace plan
