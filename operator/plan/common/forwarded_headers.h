// Request headers from which frameworks read the visitor's address, host or scheme.
#pragma once

#include <array>

namespace plan {

// The outermost load balancer or edge decides these.
inline constexpr std::array kDecidedHeaders{"x-real-ip", "x-forwarded-for", "x-forwarded-host",
                                            "x-forwarded-proto"};

// These are removed if the spec says what is in front. Each is passed on unchecked by some Ingress
// controllers, so a visitor may have written it.
inline constexpr std::array kClaimedHeaders{
    "forwarded", "forwarded-for", "x-forwarded",
    // address
    "client-ip", "x-client-ip", "true-client-ip", "x-cluster-client-ip", "cf-connecting-ip",
    "fastly-client-ip", "x-original-forwarded-for",
    // host
    "x-host", "x-original-host", "x-forwarded-server", "x-forwarded-port", "x-forwarded-prefix",
    // scheme
    "x-forwarded-scheme", "x-forwarded-protocol", "x-forwarded-ssl", "x-scheme", "x-url-scheme",
    "front-end-https", "cf-visitor"};

}  // namespace plan
