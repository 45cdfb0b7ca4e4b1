// The images of tiers whose `image` the application does not set: built in, or chosen when the
// operator was installed, and optionally from a mirror.
//
//   plan::useDefaultImages(app, object, {.registry = "registry.example/mirror"});
//   plan::imagesSeen(liveObject, children);   // what a running operator uses
//
// Thread safety: pure functions.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "plan/tier.h"

namespace plan {

struct Server {
    const char* name;  // in the operator's flags and the chart's values
    const char* tier;
    const char* image;
};

inline constexpr std::array<Server, 5> kServers{{{"postgres", "database", api::kPostgresImage},
                                                 {"redis", "cache", api::kRedisImage},
                                                 {"rabbitmq", "queue", api::kRabbitmqImage},
                                                 {"haproxy", "loadBalancer", api::kHaproxyImage},
                                                 {"nginx", "cdn", api::kNginxImage}}};

struct DefaultImages {
    std::string registry = {};  // for names without one; empty: the container runtime's default
    std::map<std::string, std::string> byTier = {};  // instead of the built-in images
};

// `object`: the resource that `app` was parsed from. It tells a version that the user pinned from the
// built-in default of the same name.
void useDefaultImages(api::ScalableApp& app, const base::Json& object, const DefaultImages& images);

// After useDefaultImages(). CRI-O refuses short names, so built-in images get their full one. An
// image that already runs keeps its spelling, also that of the mirror `registry`, because a new one
// would restart its servers.
void useFullImageNames(api::ScalableApp& app, const base::Json& object,
                       const std::vector<base::Json>& children, const std::string& registry = "");

struct KeptImages {
    std::optional<api::ScalableApp> app;      // with the images that fit; empty: all defaults do
    std::map<std::string, Warning> warnings;  // by tier
};

// For the tiers whose default image cannot use their stored data. A database gets the default of its
// data's major version if there is one, and then no warning.
KeptImages keepImagesOfData(const api::ScalableApp& app, const Observed& observed);

// HAProxy beside other programs, whose configuration is written for the default version.
std::string proxyImage(const api::ScalableApp& app);

// The defaults that the operator gave the workloads of this resource.
DefaultImages imagesSeen(const base::Json& object, const std::vector<base::Json>& children);

}  // namespace plan
