// Who gets whose answer: from our own edges (operator/plan/cdn), and from each provider by what is
// exported for it. Small models, after the providers' documentation:
//   https://developers.cloudflare.com/cache/how-to/cache-rules/order/
//   https://developers.cloudflare.com/cache/concepts/cache-behavior/
//   https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/RequestAndResponseBehaviorCustomOrigin.html
//
//   auto key = cdn_test::cloudFrontKey(cli::cloudFrontConfig(app, names), {.path = "/search"});
//
// Two requests get the same answer when both have a key and it is the same one. Of the names that a
// rule can be about only the exported ones are known; any other fails the test.
// Thread safety: pure functions.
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

// What an answer is kept under; none: the request goes through, and its answer is not kept.
using Key = std::optional<std::string>;

Key edgeKey(const api::Cdn& cdn, const Request& request);
Key cloudflareKey(const base::Json& ruleset, const Request& request);
Key cloudFrontKey(const base::Json& config, const Request& request);
Key fastlyKey(const std::string& vcl, const Request& request);
Key googleCloudKey(const std::vector<base::Json>& documents, const Request& request);

// The request that Fastly sends to the origin.
Request fastlyFetch(const std::string& vcl, const Request& request);

// For how long Cloudflare keeps an answer. `answerRules`: null where they are not applied.
int64_t cloudflareSeconds(const base::Json& ruleset, const base::Json& answerRules,
                          const Request& request, const Answer& answer);

}  // namespace cdn_test
