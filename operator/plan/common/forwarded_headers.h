// Request headers from which frameworks read the visitor's address, host or scheme.
#pragma once

#include <array>

namespace plan {

// The headers that the outermost load balancer or edge sets itself.
inline constexpr std::array kOwnForwardedHeaders{"x-real-ip", "x-forwarded-for", "x-forwarded-host",
                                                 "x-forwarded-proto"};

// The headers that are removed if the number of proxies in front is known (`trustedProxies`). Some
// Ingress controllers pass them on unchecked, so a visitor may have forged them.
inline constexpr std::array kUntrustedForwardedHeaders{
    "forwarded", "forwarded-for", "x-forwarded",
    // Headers with the visitor's address.
    "client-ip", "x-client-ip", "true-client-ip", "x-cluster-client-ip", "cf-connecting-ip",
    "fastly-client-ip", "x-original-forwarded-for",
    // Headers with the host, port or path prefix.
    "x-host", "x-original-host", "x-forwarded-server", "x-forwarded-port", "x-forwarded-prefix",
    // Headers with the scheme.
    "x-forwarded-scheme", "x-forwarded-protocol", "x-forwarded-ssl", "x-scheme", "x-url-scheme",
    "front-end-https", "cf-visitor"};

}  // namespace plan
