// The bucket's binding: the variables that the application's pods get, and the Secrets that hold
// them.
#pragma once

#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// The region in the binding: Cloudflare R2's name for "no region". With an Amazon region, boto3
// signs links with a signature version that versitygw does not accept.
inline constexpr const char* kBucketRegion = "auto";

// An annotation of the bucket's Service. It lists the binding Secrets that were already created.
inline constexpr const char* kBucketBindingAnnotation = "scalableapp.dev/binding";

// Returns whether the application has a host name, but no load balancer to serve the bucket there.
bool bucketLacksBalancer(const api::ScalableApp& app);

std::string bucketEndpoint(const api::ScalableApp& app);
std::string bucketUrl(const api::ScalableApp& app);

// Returns the name of the binding Secret. The name includes a hash of the URL, because the operator
// cannot update a Secret.
std::string bucketBindingName(const api::ScalableApp& app);
// Returns the comma-separated names of the binding Secrets of all releases that may start pods.
std::string bucketBindingNames(const api::ScalableApp& app);
// Returns whether `secret` names a binding of the operator's bucket, for any URL.
bool isBindingOfOwnBucket(const api::ScalableApp& app, const std::string& secret);

std::vector<Binding> bucketBindings(const api::ScalableApp& app);

// Returns the Secrets of the operator's bucket that may not exist yet.
std::vector<SecretIntent> bucketSecrets(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
