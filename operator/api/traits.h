// The effects of a spec field, which its declaration states. A field without traits of its own
// inherits those of its parent, unless the parent is a section.
//
//   from[kTested].texts("args", out.args, 64, 4096, "Arguments to `command`.");
//   from[restarting(kCachePods)].integer("threads", out.threads, 1, 8, "I/O threads.");
#pragma once

#include <string>

#include "base/json.h"

namespace api {

// The role of a field in a release. From `Release` on, each value includes the ones before it.
enum class Effect {
    Inherited,
    Immediate,  // Takes effect at once, and a rollback leaves the field as it is.
    Count,      // Like `Immediate`, but recorded so that a rollback can create the worker again.
    Held,       // Not recorded, but reaches the pods only together with the next release.
    Release,    // A change starts a release. The field is recorded, held and rolled back.
    Program,    // `web.rollout: Recreate` also stops the old pods first.
    Tested,     // A canary also tests the change.
};

// The servers that keep their pod template until one of its inputs changes, as bits. All other pods
// follow every change of their template.
inline constexpr unsigned kDatabasePods = 1;
inline constexpr unsigned kPoolerPods = 2;
inline constexpr unsigned kCachePods = 4;
inline constexpr unsigned kQueuePods = 8;
inline constexpr unsigned kBucketPods = 16;
inline constexpr unsigned kLastPods = kBucketPods;

// What the value of a field refers to. A `DataSecret` has keys to the application's data.
enum class Names { Nothing, Secret, DataSecret, Host, Account };

struct Traits {
    Effect effect = Effect::Inherited;
    unsigned restarts = 0;
    // Handwritten code adds the field to the canary's digest or to the template inputs, in a form
    // that is stored in clusters. No new field may be frozen.
    bool frozen = false;
    // The remaining traits are not inherited.
    bool isSection = false;      // Each member must declare its own traits.
    bool alwaysWritten = false;  // Stored records have the field even with its default value.
    Names names = Names::Nothing;
};

inline constexpr Traits kImmediate{.effect = Effect::Immediate};
inline constexpr Traits kPodCount{.effect = Effect::Count};
inline constexpr Traits kHeld{.effect = Effect::Held};
inline constexpr Traits kRelease{.effect = Effect::Release};
inline constexpr Traits kProgram{.effect = Effect::Program};
inline constexpr Traits kTested{.effect = Effect::Tested};
// For a new member of a frozen field: the parent's effects, but not frozen.
inline constexpr Traits kLikeParent{};

constexpr Traits restarting(unsigned pods) {
    return {.effect = Effect::Immediate, .restarts = pods};
}

constexpr Traits frozen(Traits traits) {
    traits.frozen = true;
    return traits;
}

constexpr Traits section(Traits traits) {
    traits.isSection = true;
    return traits;
}

struct Field {
    std::string path;  // Relative to the spec, such as "workers[].env[].name".
    Traits traits;
    base::Json byDefault;
    // False below a list that is declared without its vector, whose items can only be read.
    bool isWritable = true;
};

}  // namespace api
