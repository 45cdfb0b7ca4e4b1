// The servers that applications get where nobody names an image. By full version, so that all nodes
// run the same one, and no registry decides when it changes. They are not stored in applications:
// what nobody named follows the operator, what somebody named stays.
//
//   std::string image = api::kRedisImage;
//
// A newer one has to be listed in docker-library/official-images (library/redis). What it finds on
// its volumes it has to read: PostgreSQL keeps its major version; RabbitMQ goes up by one minor
// version at a time, and never down.
#pragma once

namespace api {

inline constexpr const char* kHaproxyImage = "haproxy:3.4.3";
inline constexpr const char* kNginxImage = "nginx:1.30.4";
inline constexpr const char* kPostgresImage = "postgres:17.11";
inline constexpr const char* kRedisImage = "redis:7.4.11";
inline constexpr const char* kRabbitmqImage = "rabbitmq:4.3.5";

// What Docker and containerd put in front of a short name.
inline constexpr const char* kDefaultImageDomain = "docker.io/";
inline constexpr const char* kDefaultImageFolder = "library/";

// The defaults of versions before, which the API server has stored in applications: they are read as
// those of today.
inline constexpr const char* kFormerHaproxyImage = "haproxy:2";
inline constexpr const char* kFormerNginxImage = "nginx:1";

}  // namespace api
