// The RabbitMQ release that the brokers run, and the steps from one release to the next.
//
//   auto series = plan::oldestSeries(app, observed);
//   if (series && *series >= Series{4, 0}) { ... }
//
// The operator polls each broker for its version and copies it to the broker's PVC, so
// it stays known while the broker is down or the tier is removed. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

struct Series {
    int64_t major = 0;
    int64_t minor = 0;
    auto operator<=>(const Series&) const = default;
    std::string text() const { return std::to_string(major) + "." + std::to_string(minor); }
};

// For versions and feature flags.
std::vector<PodRequest> versionPolls(const api::ScalableApp& app, const Observed& observed);

// During an upgrade only what the oldest broker understands may be declared. Empty: not known.
std::optional<Series> oldestSeries(const api::ScalableApp& app, const Observed& observed);

// Annotations for the PVCs whose broker reports another version than they have.
std::vector<AnnotationPatch> versionAnnotations(const Observed& observed);

// Set when the tag of `queue.image` names a release that cannot start on the brokers' data.
std::optional<Cause> upgradeProblem(const api::ScalableApp& app, const Observed& observed);

// Set when the default image is such a release, or one that is too new for this operator to know.
std::optional<KeptImage> keptBrokerImage(const api::ScalableApp& app, const Observed& observed);

// Set while the next release has to wait, because the brokers have not confirmed that every stable
// feature flag is enabled. Its subject is the image that they keep meanwhile.
std::optional<Cause> upgradeAwaitsFlags(const api::ScalableApp& app, const Observed& observed);

// A release starts only on data whose stable feature flags are enabled, and RabbitMQ does not enable
// new ones after an upgrade. The operator does, once all brokers run the same version.
std::vector<PodRequest> featureFlagCommands(const Observed& observed);

}  // namespace plan
