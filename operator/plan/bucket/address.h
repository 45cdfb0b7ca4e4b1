// The names, ports and paths of the bucket that the operator runs, for the tiers that route
// requests to the bucket or copy its files.
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/version.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kBucketTier = "bucket";
inline constexpr const char* kBucketCondition = "BucketReady";
inline constexpr const char* kBucketContainer = "bucket";
inline constexpr int64_t kBucketPort = 7070;        // S3 over plain HTTP
inline constexpr int64_t kBucketStatusPort = 8008;  // GET /status, for the operator
inline constexpr const char* kBucketHealthPath = "/_health";
// The S3 gateway's default limit on concurrent requests. Further requests get 503 SlowDown.
inline constexpr int64_t kBucketMostRequests = 512;

inline constexpr const char* kBucketVolumePath = "/data";
// The directory with one file for each object, regardless of `bucket.path`. Content type, ETag and
// other metadata are extended attributes (user.*). Unfinished uploads are in `.sgwtmp` below it.
inline constexpr const char* kBucketFilesPath = "/data/files";

inline bool hasOwnBucket(const api::ScalableApp& app) {
    return app.bucket && app.bucket->isOwn();
}

// Returns the name of the bucket's Service, StatefulSet and NetworkPolicy.
inline std::string bucketServiceName(const api::ScalableApp& app) {
    return app.name + "-bucket";
}

inline std::string bucketHost(const api::ScalableApp& app) {
    return bucketServiceName(app) + "." + app.namespace_ + ".svc";
}

inline std::string bucketPodName(const api::ScalableApp& app) {
    return bucketServiceName(app) + "-0";
}

inline std::string bucketClaimName(const api::ScalableApp& app) {
    return "data-" + bucketPodName(app);
}

// Returns the bucket's image: the Patroni image, with versitygw and the backup tool in /bucket/bin.
inline std::string bucketImage(const Observed& observed) {
    const auto& image = observed.environment.bucketImage;
    return image.empty() ? "scalableapp-bucket:" + base::version() : image;
}

}  // namespace plan
