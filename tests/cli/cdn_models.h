// Small models of how the operator's edges (operator/plan/cdn) and each CDN provider cache
// responses under the exported configuration. They follow the providers' documentation:
//   https://developers.cloudflare.com/cache/how-to/cache-rules/order/
//   https://developers.cloudflare.com/cache/concepts/cache-behavior/
//   https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/RequestAndResponseBehaviorCustomOrigin.html
//
// Two requests share a cached response if both have the same key. The models know only the rule
// fields that the plugin exports, and any other field fails the test.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/cdn.h"
#include "base/json.h"

namespace cdn_test {

struct Request {
    std::string path = "/";
    std::string query = {};
    std::map<std::string, std::string> headers = {};
};

struct Answer {
    int status = 200;
    std::string cacheControl = {};
    bool setsCookie = false;
};

// A cache key. It is absent if the request bypasses the cache.
using Key = std::optional<std::string>;

Key edgeKey(const api::Cdn& cdn, const Request& request);
Key cloudflareKey(const base::Json& ruleset, const Request& request);
Key cloudFrontKey(const base::Json& config, const Request& request);
Key fastlyKey(const std::string& vcl, const Request& request);
Key googleCloudKey(const std::vector<base::Json>& documents, const Request& request);

// The request that Fastly sends to the origin.
Request fastlyFetch(const std::string& vcl, const Request& request);

// Returns how long Cloudflare caches a response. Pass null `answerRules` if none are applied.
int64_t cloudflareSeconds(const base::Json& ruleset, const base::Json& answerRules,
                          const Request& request, const Answer& answer);

}  // namespace cdn_test
