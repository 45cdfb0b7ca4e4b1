// The fields of `spec.cdn`: the nginx caches (edges), and external CDNs (providers) to configure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/default_images.h"
#include "api/fields.h"
#include "api/pod_fields.h"

namespace api {

inline constexpr const char* kWebOrigin = "web";  // the application's own pods

struct CacheKey {
    std::vector<std::string> headers;
    // The query parameters that the cache key includes and the origin gets. Unset means all.
    std::optional<std::vector<std::string>> query;
    bool operator==(const CacheKey&) const = default;

    // Whether `headers` contains this name, ignoring case.
    bool hasHeader(const std::string& name) const;
};

struct CdnPath {
    std::string match;  // "*" stands for any characters
    int64_t ttlSeconds = 0;
    int64_t clientTTLSeconds = 0;  // 0: clients revalidate on every request
    CacheKey cacheKey;
    int64_t negativeTTLSeconds = 10;
    bool ttlFromOrigin = false;  // the origin's headers replace the three TTLs above
    std::vector<std::string> bypassCookies = {};
    bool compress = false;
    bool operator==(const CdnPath&) const = default;

    bool isCached() const { return ttlSeconds > 0 || ttlFromOrigin; }

    // Returns `match` as a PCRE expression, for nginx and VCL.
    std::string pattern() const;
    // Returns a PCRE expression for a Cookie header with one of `bypassCookies`.
    std::string bypassPattern() const;
    // Whether this rule matches every path that `other` matches.
    bool covers(const CdnPath& other) const;
};

struct CdnOrigin {
    std::string name;
    std::string host;  // empty: the web tier
    int64_t port = 443;
    bool operator==(const CdnOrigin&) const = default;

    bool isWeb() const { return host.empty(); }
    bool usesTls() const { return port == 443; }
};

enum class CdnProviderType { CloudFront, Cloudflare, Fastly, GoogleCloud };

struct CdnProvider {
    std::string name;
    CdnProviderType type = CdnProviderType::CloudFront;
    int64_t weight = 100;
    std::string domain;  // the provider's domain for the site; empty until it is known
    bool operator==(const CdnProvider&) const = default;
};

struct Cdn {
    std::string image = kNginxImage;
    int64_t replicasPerZone = 1;
    int64_t cacheSizeMiB = 512;
    Resources resources;  // for each nginx pod; unset values get defaults
    Overrides overrides;
    std::vector<CdnPath> paths;  // the first match applies
    int64_t staleIfErrorSeconds = 86400;
    int64_t staleWhileRevalidateSeconds = 60;
    std::vector<CdnOrigin> origins{{.name = kWebOrigin, .host = ""}};
    std::string purgeToken;
    std::vector<CdnProvider> providers;
    bool operator==(const Cdn&) const = default;
};

void readCdn(Fields& spec, std::optional<Cdn>& out);

}  // namespace api
