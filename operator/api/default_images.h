// The servers' images for applications that name none. Each has a full version, so that all nodes run
// the same image, and no registry decides when it changes. Defaults are not stored in applications, so
// they follow the operator. Each image is a version in tests/tested-versions, and a published tag of
// the official image. A tier keeps its image if the default cannot use its data
// (plan/stateful/data_image.h). The tag decides this, so if PostgreSQL's images move on from Debian 13,
// name the system here, as in 18.20-trixie.
#pragma once

#include <array>

namespace api {

inline constexpr const char* kHaproxyImage = "haproxy:3.4.7";
inline constexpr const char* kNginxImage = "nginx:1.30.6";
inline constexpr const char* kPostgresImage = "postgres:18.7";
inline constexpr const char* kRedisImage = "redis:8.8.0";
inline constexpr const char* kRabbitmqImage = "rabbitmq:4.3.6";

// The defaults for data of earlier major versions, newest first. A version stays here for as long
// as PostgreSQL supports it.
inline constexpr const char* kPostgres17Image = "postgres:17.12";
inline constexpr std::array kEarlierPostgresImages{kPostgres17Image};

// The prefixes that Docker and containerd add to a short name.
inline constexpr const char* kDefaultImageDomain = "docker.io/";
inline constexpr const char* kDefaultImageFolder = "library/";

}  // namespace api
