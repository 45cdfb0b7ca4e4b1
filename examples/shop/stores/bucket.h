// An S3 bucket. Every request uses a presigned URL, whether a browser or this process sends it.
// Thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "shop/options.h"

namespace shop {

class Bucket {
  public:
    enum class Outcome { Done, Missing, TooLarge, Lost };
    struct File {
        Outcome outcome = Outcome::Lost;
        std::string bytes = {};
    };

    explicit Bucket(BucketAccess access);

    // Returns whether `url` is an http or https URL without credentials or a query.
    static bool understands(const std::string& url);
    // Returns the origin, such as "https://shop.example" for "https://shop.example/uploads".
    static std::string originOf(const std::string& url);

    Outcome find(const std::string& key) const;
    File get(const std::string& key, std::size_t mostBytes) const;
    Outcome put(const std::string& key, const std::string& bytes, const std::string& type) const;
    Outcome remove(const std::string& key) const;

    // These return links for a browser that sent `host` as its Host header. An upload link accepts
    // only a file of exactly `bytes` bytes.
    std::string downloadLink(const std::string& key, std::string_view host) const;
    std::string uploadLink(const std::string& key, std::string_view host, std::size_t bytes) const;

  private:
    std::string ownUrl(const char* method, const std::string& key) const;
    std::string link(const char* method, const std::string& key, std::string_view host,
                     std::size_t bytes) const;

    const BucketAccess access_;
};

}  // namespace shop
