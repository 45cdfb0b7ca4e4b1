// The servers that applications get where nobody names an image. By full version, so that all nodes
// run the same one, and no registry decides when it changes. They are not stored in applications:
// what nobody named follows the operator, what somebody named stays.
//
//   std::string image = api::kRedisImage;
//
// Each is a version in tests/tested-versions, and a published tag of the official image. A tier
// whose data it cannot use keeps its image (plan/stateful/data_image.h). That is judged by the tag,
// so if PostgreSQL's image moves on from Debian 13, name the system here, as in 17.20-forky.
#pragma once

namespace api {

inline constexpr const char* kHaproxyImage = "haproxy:3.4.7";
inline constexpr const char* kNginxImage = "nginx:1.30.6";
inline constexpr const char* kPostgresImage = "postgres:17.12";
inline constexpr const char* kRedisImage = "redis:7.4.12";
inline constexpr const char* kRabbitmqImage = "rabbitmq:4.3.6";

// What Docker and containerd put in front of a short name.
inline constexpr const char* kDefaultImageDomain = "docker.io/";
inline constexpr const char* kDefaultImageFolder = "library/";

// The defaults of versions before, which the API server has stored in applications: they are read as
// those of today.
inline constexpr const char* kFormerHaproxyImage = "haproxy:2";
inline constexpr const char* kFormerNginxImage = "nginx:1";

}  // namespace api
