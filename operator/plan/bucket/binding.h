// What the application's pods get of the bucket, and the Secrets that hold it.
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// R2's name for "no region". With a region of Amazon, boto3 signs links with a signature version
// that versitygw does not accept.
inline constexpr const char* kBucketRegion = "auto";

// On the Service: the bindings' Secrets, which were created before it.
inline constexpr const char* kBucketBindingAnnotation = "scalableapp.dev/binding";

// The application has a host name, and no load balancer that would serve the bucket on it.
bool bucketLacksBalancer(const api::ScalableApp& app);

std::string bucketEndpoint(const api::ScalableApp& app);
std::string bucketUrl(const api::ScalableApp& app);

// The operator cannot change a Secret, so another URL gives another name.
std::string bucketBindingName(const api::ScalableApp& app);
// Those of all releases that may start pods, with commas between them.
std::string bucketBindingNames(const api::ScalableApp& app);
// With any URL.
bool isBindingOfOwnBucket(const api::ScalableApp& app, const std::string& secret);

std::vector<Binding> bucketBindings(const api::ScalableApp& app);

// Those of the operator's bucket that may be missing.
std::vector<SecretIntent> bucketSecrets(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
