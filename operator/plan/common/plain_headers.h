// The request headers that an edge may forward when the response will be cached for all visitors.
// Any other header may be a credential.
#pragma once

namespace plan {

// Headers that browsers and proxies add automatically and that identify no account, in lower case.
inline constexpr const char* kPlainHeaders[] = {"accept",
                                                "accept-encoding",
                                                "accept-language",
                                                "cache-control",
                                                "dnt",
                                                "pragma",
                                                "priority",
                                                "referer",
                                                "sec-ch-ua",
                                                "sec-ch-ua-mobile",
                                                "sec-ch-ua-platform",
                                                "sec-fetch-dest",
                                                "sec-fetch-mode",
                                                "sec-fetch-site",
                                                "sec-fetch-user",
                                                "sec-gpc",
                                                "upgrade-insecure-requests",
                                                "user-agent",
                                                "x-forwarded-for",
                                                "x-real-ip",
                                                "x-request-id"};

// The headers that are part of every cache key. Links in a response depend on the forwarded host
// and scheme, and object stores send CORS headers only if the request has an Origin.
inline constexpr const char* kCacheKeyHeaders[] = {
    "x-forwarded-host", "x-forwarded-proto",  "x-forwarded-scheme",
    "x-forwarded-port", "x-forwarded-prefix", "x-forwarded-ssl",
    "x-scheme",         "front-end-https",    "origin"};

}  // namespace plan
