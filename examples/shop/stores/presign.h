// Presigned S3 requests (Signature Version 4). libcurl can sign headers, but cannot make a link.
#pragma once

#include <cstddef>
#include <string>

#include "shop/options.h"

namespace shop {

struct S3Request {
    std::string method;
    std::string host;       // the value of the Host header
    std::string path;       // not yet escaped
    std::size_t bytes = 0;  // the required Content-Length, or 0 for any
};

// Returns the path with a query that authorizes this request for the next 10 to 15 minutes. The
// query changes only every five minutes, so that browsers can cache the response.
std::string presigned(const BucketAccess& access, const S3Request& request);

}  // namespace shop
