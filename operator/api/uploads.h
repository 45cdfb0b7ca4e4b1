// `spec.bucket`: an S3 bucket for the application's files. (api::Bucket is the one for backups.)
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/pod_fields.h"

namespace api {

struct ScalableApp;

struct Uploads {
    std::string externalSecretName;  // empty: the operator runs the bucket
    std::string path = "/uploads";   // the URL path; without the '/', also the bucket's name
    Storage storage{.sizeGiB = 10};
    Resources resources;
    Overrides overrides;
    std::vector<std::string> publicPrefixes;  // folders that anyone may read, each ending in '/'
    bool publicEndpoint = false;
    bool operator==(const Uploads&) const = default;

    bool isOwn() const { return externalSecretName.empty(); }
    std::string bucketName() const { return path.substr(1); }
};

void readUploads(Fields& spec, std::optional<Uploads>& out);
// Checks the rules that involve other sections of the spec.
void checkUploads(Fields& spec, const ScalableApp& app);

}  // namespace api
