// An S3 bucket. Every request is a presigned URL, whether a browser sends it or this process.
//
//   const shop::Bucket bucket(options.stores.bucket);
//   bucket.put("thumbnails/7f3a.jpg", bytes, "image/jpeg");
//   const std::string link = bucket.downloadLink("thumbnails/7f3a.jpg", request.host);
//
// Thread safety: any thread.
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

    // Whether it is an http or https URL without a login or a query.
    static bool understands(const std::string& url);
    // "https://shop.example" of "https://shop.example/uploads".
    static std::string originOf(const std::string& url);

    Outcome find(const std::string& key) const;
    File get(const std::string& key, std::size_t mostBytes) const;
    Outcome put(const std::string& key, const std::string& bytes, const std::string& type) const;
    Outcome remove(const std::string& key) const;

    // Links for the browser that sent this Host header. The bucket takes an upload of exactly `bytes`.
    std::string downloadLink(const std::string& key, std::string_view host) const;
    std::string uploadLink(const std::string& key, std::string_view host, std::size_t bytes) const;

  private:
    std::string ownUrl(const char* method, const std::string& key) const;
    std::string link(const char* method, const std::string& key, std::string_view host,
                     std::size_t bytes) const;

    const BucketAccess access_;
};

}  // namespace shop
