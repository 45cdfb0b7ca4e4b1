// Where the bucket that the operator runs is, for the tiers that route requests to it or copy its
// files.
//
//   if (plan::hasOwnBucket(app)) { route(app.bucket->path, plan::bucketHost(app), kBucketPort); }
//
// Thread safety: constants and pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/version.h"
#include "plan/types.h"

namespace plan {

// Its pod is selected by selectorFor(app, kBucketTier).
inline constexpr const char* kBucketTier = "bucket";
inline constexpr const char* kBucketCondition = "BucketReady";
inline constexpr const char* kBucketContainer = "bucket";
inline constexpr int64_t kBucketPort = 7070;        // S3 over plain HTTP
inline constexpr int64_t kBucketStatusPort = 8008;  // GET /status, for the operator
inline constexpr const char* kBucketHealthPath = "/_health";
// The gateway answers further requests with 503 SlowDown.
inline constexpr int64_t kBucketMostRequests = 512;

// The volume `data` of the pod is mounted here.
inline constexpr const char* kBucketVolumePath = "/data";
// A file for each object, whatever `bucket.path` is. Content type, ETag and other metadata are
// extended attributes (user.*). `.sgwtmp` in it has unfinished uploads.
inline constexpr const char* kBucketFilesPath = "/data/files";

inline bool hasOwnBucket(const api::ScalableApp& app) {
    return app.bucket && app.bucket->isOwn();
}

// Of the Service, the StatefulSet and the NetworkPolicy.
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

// The Patroni image, with versitygw and the backup tool added in /bucket/bin.
inline std::string bucketImage(const Observed& observed) {
    const auto& image = observed.environment.bucketImage;
    return image.empty() ? "scalableapp-bucket:" + base::version() : image;
}

}  // namespace plan
