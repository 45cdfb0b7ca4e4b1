// Presigned S3 requests (Signature Version 4). libcurl can sign headers, but cannot make a link.
//
//   const std::string target = shop::presigned(access, {.method = "GET", .host = "shop.example",
//                                                       .path = "/uploads/a.jpg"});
//
// Thread safety: any thread.
#pragma once

#include <cstddef>
#include <string>

#include "shop/options.h"

namespace shop {

struct S3Request {
    std::string method;
    std::string host;       // as in the header Host
    std::string path;       // not yet escaped
    std::size_t bytes = 0;  // the only Content-Length that is allowed; 0: any
};

// The path with a query that allows this one request for the next 10 to 15 minutes. The query changes
// only every five minutes, so that browsers can cache what it leads to.
std::string presigned(const BucketAccess& access, const S3Request& request);

}  // namespace shop
