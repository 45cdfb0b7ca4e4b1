// The RabbitMQ version that the brokers run, and the upgrade path from one series to the next. The
// operator copies each broker's version to its PVC, so that the version stays known while the
// broker is down or the tier is removed.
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

// Returns the polls for the brokers' versions and feature flags.
std::vector<PodRequest> versionPolls(const api::ScalableApp& app, const Observed& observed);

// Returns the oldest series among the brokers, if known. During an upgrade, the operator may
// declare only what that series supports.
std::optional<Series> oldestSeries(const api::ScalableApp& app, const Observed& observed);

// Returns annotations for the PVCs whose broker reports another version than the recorded one.
std::vector<AnnotationPatch> versionAnnotations(const Observed& observed);

// Returns a cause if the tag of `queue.image` names a release that cannot start on the brokers'
// data.
std::optional<Cause> upgradeProblem(const api::ScalableApp& app, const Observed& observed);

// Returns the image to keep if the default image cannot start on the brokers' data, or is too new
// for this operator to tell.
std::optional<KeptImage> keptBrokerImage(const api::ScalableApp& app, const Observed& observed);

// Returns a cause while an upgrade waits for the brokers to confirm that every stable feature flag
// is enabled. The cause's subject is the image that the brokers keep meanwhile.
std::optional<Cause> upgradeAwaitsFlags(const api::ScalableApp& app, const Observed& observed);

// Returns the requests that enable the stable feature flags, once all brokers run the same version.
// The next release starts only with those flags, and RabbitMQ does not enable them after an
// upgrade.
std::vector<PodRequest> featureFlagCommands(const Observed& observed);

}  // namespace plan
